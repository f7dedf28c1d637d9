/** Compares the vault shares of a new version with each other and with those that the guardians already hold. */
import type { BackupSecret } from '@wardkeep/protocol/internal';
import type { StoredVaultShare } from '../../core/state/enrolment-state.js';
import { findShares, isShareName, type FoundShare } from './find-shares.js';
import type { VaultShare } from './read-vault-share.js';
import { mayShareVault } from './vault-file-name.js';

/** A secret to include in a backup. */
export interface SecretToEnrol extends BackupSecret {
  /** Name of the file that the secret was read from, which identifies an encrypted vault share. */
  readonly fileName?: string | undefined;
  /** Password of an encrypted vault share, used only to identify it. It is not stored; the file stays encrypted. */
  readonly password?: string | undefined;
}

/**
 * A reason not to enrol a vault share: the federation has another device's share of the same vault, or the share would
 * replace a different one.
 */
export type VaultShareConflict = 'VAULT_SHARES_TOGETHER' | 'VAULT_SHARE_REPLACED';

/** A vault share and its conflicts with existing backups. */
export interface VaultShareInspection extends VaultShare {
  /** The file name under which the share will be recovered, unless it is archived. */
  readonly fileName: string;
  /** True if the share is inside a zip, tar or gzip archive, which is stored unchanged. */
  readonly isArchived?: boolean;
  readonly doubt: VaultShareConflict | null;
  /** The device of the conflicting share; null if there is no conflict or a password hides one of the two. */
  readonly otherDevice: string | null;
  /** True if the federation has this device's share from another round. Different rounds cannot sign together. */
  readonly isOtherRound: boolean;
}

/** The vault shares that this device has enrolled with one federation. */
export interface StoredShares {
  /** Shares in the backup to be rotated. */
  readonly replaced: readonly StoredVaultShare[];
  readonly beside: readonly StoredVaultShare[];
}

interface ComparedShare {
  readonly secret: SecretToEnrol;
  readonly stored: StoredVaultShare;
  readonly inspection: VaultShareInspection;
}

/** @throws InputError as {@link findShares} */
export async function compareShares(
  secrets: readonly SecretToEnrol[],
  { replaced, beside }: StoredShares,
): Promise<readonly ComparedShare[]> {
  const found: (FoundShare & { readonly secret: SecretToEnrol })[] = [];
  for (const secret of secrets) {
    const { bytes, label, fileName = label, password } = secret;
    const name = [fileName, label].find(isShareName) ?? fileName;
    const shares = await findShares(bytes.reveal(), name, password);
    found.push(...shares.map((each) => ({ ...each, secret })));
  }
  const added = found.map(({ stored }) => stored);
  const dropped = replaced.filter((old) => !added.some((each) => relationOf(each, old) === 'same'));
  return found.map(({ secret, share, stored, isArchived }) => {
    const isOf = (...relations: readonly Relation[]) => {
      return (other: StoredVaultShare): boolean => relations.includes(relationOf(stored, other));
    };
    const apart = [...beside, ...added].find(isOf('other-device', 'hidden'));
    const lost = replaced.some(isOf('same')) ? undefined : dropped.find(isOf('other-device', 'hidden', 'other-round'));
    const inspection: VaultShareInspection = {
      ...share,
      fileName: stored.fileName,
      isArchived,
      doubt: apart !== undefined ? 'VAULT_SHARES_TOGETHER' : lost !== undefined ? 'VAULT_SHARE_REPLACED' : null,
      otherDevice: stored.vaultId === null ? null : ((apart ?? lost)?.device ?? null),
      isOtherRound: beside.some(isOf('other-round')),
    };
    return { secret, stored, inspection };
  });
}

/** The relation between two shares. `hidden` means that a password hides it and the names allow one vault. */
type Relation = 'none' | 'same' | 'other-round' | 'other-device' | 'hidden';

function relationOf(a: StoredVaultShare, b: StoredVaultShare): Relation {
  if (a.round === b.round) return 'same';
  if (a.vaultId === null || b.vaultId === null) return mayShareVault(a.fileName, b.fileName) ? 'hidden' : 'none';
  if (a.vaultId !== b.vaultId) return 'none';
  return a.device === b.device ? 'other-round' : 'other-device';
}
