import { constants, existsSync } from 'node:fs';
import { open, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type Rng, SecretBytes } from '@wardkeep/crypto/internal';
import { deriveFromRoot } from '@wardkeep/protocol/internal';
import { writeFileAtomically } from '../files/atomic-file.js';
import { StartError } from '../start-error.js';
import { codeOf, toStartError } from '../system-fault.js';

const ROOT_KEY_BYTES = 32;
const GROUP_OR_OTHERS = 0o077;
const SYSTEMD_CREDENTIALS = '/run/credentials';

/** systemd gives a service's user access through an ACL, whose mask appears as the group's read bit. */
function isSystemdCredential(path: string, mode: number): boolean {
  const folder = dirname(path);
  // CREDENTIALS_DIRECTORY: Set by systemd. A root key file in it, or under `/run/credentials`, may have mode 0440.
  const isInStore = folder === process.env.CREDENTIALS_DIRECTORY || dirname(folder) === SYSTEMD_CREDENTIALS;
  return isInStore && (mode & 0o777) === 0o440;
}

/** Copies bytes into a secret, and wipes the original. */
export function moveToSecret(bytes: Uint8Array): SecretBytes {
  const secret = SecretBytes.from(bytes);
  bytes.fill(0);
  return secret;
}

/**
 * Generates a root key file with mode 0600. The caller must hold the folder lock.
 *
 * @throws StartError `ALREADY_INITIALISED` if the file exists. It is left unchanged.
 */
export async function createRootKeyFile(path: string, rng: Rng): Promise<void> {
  if (existsSync(path)) throw new StartError('ALREADY_INITIALISED', `${path} already exists and is never overwritten`);
  const root = new RootKey(SecretBytes.random(rng, ROOT_KEY_BYTES));
  try {
    await saveRootKeyFile(path, root);
  } finally {
    root.wipe();
  }
}

/**
 * Reads the root key file of another process of the same guardian, whatever its mode. The caller wipes the key.
 *
 * @throws StartError `KEY_FILE_INVALID`.
 */
export async function readRootKeyCopy(path: string): Promise<RootKey> {
  const bytes = await readFile(path).catch((cause: unknown) => {
    throw toStartError(cause, 'root key file cannot be read');
  });
  if (bytes.length === ROOT_KEY_BYTES) return new RootKey(moveToSecret(bytes));
  bytes.fill(0);
  throw new StartError('KEY_FILE_INVALID', `root key file must be ${ROOT_KEY_BYTES} bytes, is ${bytes.length}`);
}

/**
 * Writes an existing root key to a file with mode 0600.
 *
 * @throws StartError `KEY_FILE_INVALID` if the file holds another key, which is never overwritten.
 */
export async function saveRootKeyFile(path: string, root: RootKey): Promise<void> {
  const isThere = await holdsRootKey(path, root);
  if (isThere === false) throw new StartError('KEY_FILE_INVALID', `${path} holds another key and is never overwritten`);
  if (isThere === null) await writeFileAtomically(path, root.reveal());
}

/** @returns Whether a key file holds this key; null when there is none. */
export async function holdsRootKey(path: string, root: RootKey): Promise<boolean | null> {
  const there = await readFile(path).catch((cause: unknown) => {
    if (codeOf(cause) === 'ENOENT') return null;
    throw toStartError(cause, 'root key file cannot be read');
  });
  const isSame = there?.equals(root.reveal()) ?? null;
  there?.fill(0);
  return isSame;
}

/** The root of the node's key hierarchy. It encrypts nothing itself; a key is derived from it for each purpose. */
export class RootKey {
  /** @param secret - 32 bytes. */
  constructor(private readonly secret: SecretBytes) {}

  /** @throws StartError `KEY_FILE_PERMISSIONS` if other users can access the file, or `KEY_FILE_INVALID`. */
  static async load(path: string): Promise<RootKey> {
    const file = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW).catch((cause: unknown) => {
      const why = codeOf(cause) === 'ENOENT' ? 'does not exist: restore it from a backup' : 'cannot be opened';
      throw new StartError('KEY_FILE_INVALID', `root key file ${path} ${why}`, { cause });
    });
    try {
      const stats = await file.stat();
      const { mode, size } = stats;
      // Checked first, so that the operator is never advised to chmod a device.
      if (!stats.isFile()) throw new StartError('KEY_FILE_INVALID', `root key file ${path} is not a regular file`);
      if ((mode & GROUP_OR_OTHERS) !== 0 && !isSystemdCredential(path, mode)) {
        throw new StartError(
          'KEY_FILE_PERMISSIONS',
          `root key file must have mode 0600, has ${(mode & 0o777).toString(8)}: chmod 600 ${path}`,
        );
      }
      if (size !== ROOT_KEY_BYTES) {
        throw new StartError('KEY_FILE_INVALID', `root key file must be ${ROOT_KEY_BYTES} bytes, is ${size}`);
      }
      return new RootKey(moveToSecret(await file.readFile()));
    } finally {
      await file.close();
    }
  }

  /** Derives 32 bytes for a label with HKDF-SHA-512 (RFC 5869). */
  derive(purpose: string): SecretBytes {
    return deriveFromRoot(this.secret.reveal(), purpose);
  }

  /** @returns A copy of the key, which the caller wipes. */
  copy(): SecretBytes {
    return SecretBytes.from(this.secret.reveal());
  }

  /** @returns The 32 key bytes, not a copy. */
  reveal(): Uint8Array {
    return this.secret.reveal();
  }

  wipe(): void {
    this.secret.wipe();
  }
}
