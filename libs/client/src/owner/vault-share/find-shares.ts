/** Finds the vault shares in a secret: the secret itself, or files inside it if it is an archive. */
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { InputError, type StoredVaultShare } from '../../core/index.js';
import { listArchive, newArchiveBudget, type ArchiveBudget, type ArchivedFile } from './read-archive.js';
import { readVaultShare, type VaultShare } from './read-vault-share.js';
import { keptFileName } from './vault-file-name.js';

export interface FoundShare {
  readonly share: VaultShare;
  readonly stored: StoredVaultShare;
  readonly isArchived: boolean;
}

/** Bounds the password attempts, the comparisons and the records in the device state. */
const MAX_ARCHIVED_SHARES = 64;
/** Enough for a compressed tar archive inside a zip. */
const MAX_DEPTH = 3;
/** Longer names are no file names, and would slow down pattern matching. */
const MAX_NAME_LENGTH = 255;
const LOCKED: VaultShare = Object.freeze({ isEncrypted: true, vault: null });

/** macOS stores a file's attributes in a second file whose name starts with `._`. */
export const isShareName = (name: string): boolean => /\.vult$/i.test(name) && !name.startsWith('._');

/** @throws InputError VAULT_SHARE_DAMAGED, VAULT_PASSWORD_WRONG */
export async function findShares(bytes: Uint8Array, name: string, password?: string): Promise<readonly FoundShare[]> {
  const budget = newArchiveBudget();
  const files = listArchive(bytes, name, budget);
  if (files !== null) return findArchived(files, budget, password);
  const share = await readVaultShare(bytes, password);
  if (share !== null) return [{ share, stored: recordOf(share, name, bytes), isArchived: false }];
  if (!isShareName(name)) return [];
  throw new InputError('VAULT_SHARE_DAMAGED', 'the .vult file is not a valid vault share: export it again');
}

function recordOf({ vault }: VaultShare, name: string, bytes: Uint8Array): StoredVaultShare {
  return {
    fileName: vault?.fileName ?? keptFileName(name.slice(-MAX_NAME_LENGTH)),
    vaultId: vault?.id ?? null,
    device: vault?.device ?? null,
    round: vault?.round ?? encodeBase64url(sha256(bytes)),
  };
}

function* unpack(
  files: Iterable<ArchivedFile>,
  budget: ArchiveBudget,
  depth: number,
): Generator<{ readonly file: ArchivedFile; readonly content: Uint8Array | null }> {
  for (const file of files) {
    const content = file.read();
    const inner = content === null || depth === MAX_DEPTH ? null : listArchive(content, file.name, budget);
    if (inner === null) yield { file, content };
    else yield* unpack(inner, budget, depth + 1);
    if (content !== file.stored) content?.fill(0);
  }
}

/** A share that cannot be read still counts by its name. The password must open at least one share that needs it. */
async function findArchived(
  files: Iterable<ArchivedFile>,
  budget: ArchiveBudget,
  password: string | undefined,
): Promise<readonly FoundShare[]> {
  const found: FoundShare[] = [];
  let wrongPassword: InputError | null = null;
  for (const { file, content } of unpack(files, budget, 1)) {
    let share = content === null && isShareName(file.name) ? LOCKED : null;
    try {
      if (content !== null) share = await readVaultShare(content, password);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      if (error.code === 'VAULT_PASSWORD_WRONG') wrongPassword = error;
      share = LOCKED;
    }
    if (share === null) continue;
    if (found.length === MAX_ARCHIVED_SHARES) {
      // One record without a telling name stands for all the rest, and conflicts with every other share.
      found.push({ share: LOCKED, stored: recordOf(LOCKED, 'more', utf8(file.name)), isArchived: true });
      break;
    }
    found.push({ share, stored: recordOf(share, file.name, content ?? file.stored), isArchived: true });
  }
  if (wrongPassword !== null && !found.some(({ share }) => share.isEncrypted && share.vault !== null)) {
    throw wrongPassword;
  }
  return found;
}
