// Replaces the root key in two phases during a restore: key file and database cannot be replaced atomically together.
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { type SecretBytes, systemRng } from '@wardkeep/crypto/internal';
import { join } from 'node:path';
import type { FolderLock } from '../config/folder-lock.js';
import type { NodeConfig } from '../config/node-config.js';
import { writeFileAtomically } from '../files/atomic-file.js';
import type { Reads } from '../database/index.js';
import { codeOf } from '../system-fault.js';
import { KEY_SOURCE_FILE, KeySource } from './key-source.js';
import { Keystore } from './keystore.js';
import { RootKey } from './root-key.js';

const nextOf = (keyFile: string): string => `${keyFile}.next`;

type KeyPlace = Pick<NodeConfig, 'folder' | 'keyFile'>;

/**
 * Writes a new root key next to the current one. An unchanged key is not written, so it keeps its passphrase or unseal
 * keys. Call {@link settleRootKey} after replacing the database.
 */
export async function prepareRootKey(place: KeyPlace, key: SecretBytes): Promise<void> {
  if (!(await new KeySource(place, systemRng).keeps(new RootKey(key))))
    await writeFileAtomically(nextOf(place.keyFile), key.reveal());
}

/**
 * Keeps whichever of the current and the pending root key opens the database. Every start calls this, to finish an
 * interrupted restore. A key that takes over always has the key file as its source.
 *
 * @param lock - Proves that no restore is replacing the database.
 * @param database - Null if there is none.
 */
export async function settleRootKey(
  lock: FolderLock,
  { keyFile }: Pick<KeyPlace, 'keyFile'>,
  database: Reads | null,
): Promise<void> {
  const root = database && (await findNextRootKey({ keyFile }, database));
  if (root === null) {
    await rm(nextOf(keyFile), { force: true });
    return;
  }
  root.wipe();
  await rm(join(lock.folder, KEY_SOURCE_FILE), { force: true });
  await rename(nextOf(keyFile), keyFile);
}

/** @returns The pending root key if it opens the database, otherwise null. Changes nothing. */
export async function findNextRootKey(
  { keyFile }: Pick<KeyPlace, 'keyFile'>,
  database: Reads,
): Promise<RootKey | null> {
  if (!existsSync(nextOf(keyFile))) return null;
  let root: RootKey | undefined;
  try {
    root = await RootKey.load(nextOf(keyFile));
    const keystore = new Keystore(root, database, systemRng);
    await keystore.refresh();
    if (keystore.epochs.length > 0) return root;
  } catch (error) {
    if (codeOf(error) !== 'KEY_FILE_INVALID') throw error;
  }
  root?.wipe();
  return null;
}
