import { resolve } from 'node:path';
import { systemRng } from '@wardkeep/crypto/internal';
import type { Reads } from '../../platform/database/index.js';
import { quoted } from '../../platform/files/shell-word.js';
import { KeySource, Keystore } from '../../platform/keystore/index.js';
import { findNextRootKey } from '../../platform/keystore/next-root-key.js';
import { RootKey } from '../../platform/keystore/root-key.js';
import { codeOf } from '../../platform/system-fault.js';
import type { Setup } from './check-configuration.js';
import { failed, failedWith, type Finding, NEEDS_CONFIGURATION, ok, skipped, warning } from './finding.js';

const RESTORE = 'Put back the files that belong to this database, or restore the node from its share file.';

export interface RootKeyCheck {
  readonly findings: Finding[];
  /** The node's keys, if it would start unsealed. The caller wipes them. */
  readonly keystore: Keystore | null;
}

/** Checks the key source, and that a key file opens the database. It never asks for a passphrase or unseal keys. */
export async function checkRootKey({ folder, file }: Setup, database: Reads | null): Promise<RootKeyCheck> {
  if (file?.keyFile === undefined) return { findings: [NEEDS_CONFIGURATION], keystore: null };
  const keyFile = resolve(folder, file.keyFile);
  const source = new KeySource({ folder, keyFile }, systemRng);
  let root: RootKey | null = null;
  try {
    // An interrupted restore leaves a pending key, which the next start adopts.
    root = database && (await findNextRootKey({ keyFile }, database));
    const { kind, keyFileLeft } = await source.describe();
    if (root === null && kind !== 'file') return { findings: describeWrapped(keyFile, keyFileLeft), keystore: null };
    root ??= await RootKey.load(keyFile);
    if (database === null) {
      const message = 'The key file is well-formed and private. It was not tried on the database.';
      return { findings: [skipped(message, 'See the database check.')], keystore: null };
    }
    const keystore = new Keystore(root, database, systemRng);
    await keystore.refresh();
    const finding =
      keystore.epochs.length === 0
        ? failed('The database holds no node keys.', RESTORE)
        : ok("The key file is private, and opens the node's keys.");
    if (await source.opensAtStart()) return { findings: [finding], keystore };
    keystore.wipe();
    return { findings: [finding], keystore: null };
  } catch (error) {
    const isExposed = codeOf(error) === 'KEY_FILE_PERMISSIONS';
    const remedy = isExposed ? `Run: chmod 600 ${quoted(keyFile)}` : `Fix any problem of the files check. ${RESTORE}`;
    return { findings: [failedWith(error, remedy)], keystore: null };
  } finally {
    root?.wipe();
  }
}

function describeWrapped(keyFile: string, isKeyFileLeft: boolean): Finding[] {
  if (!isKeyFileLeft) return [ok('The root key is protected, so the node must be unsealed after every start.')];
  const message = `${keyFile} still holds the root key, which bypasses its passphrase or unseal keys.`;
  return [warning(message, 'Check that you can unseal the node, then delete that file.')];
}
