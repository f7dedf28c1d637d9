import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cryptoReady, type Rng, systemRng } from '@wardkeep/crypto/internal';
import { FOUNDING_EPOCH } from '@wardkeep/protocol/internal';
import { OperatorsRepository } from '../modules/auth/operators.repository.js';
import { type Clock, SystemClock } from '../platform/clock/clock.js';
import { FolderLock } from '../platform/config/folder-lock.js';
import { CONFIG_FILE, NodeConfig, parseSettings } from '../platform/config/node-config.js';
import { withPrivateFiles } from '../platform/files/private-files.js';
import { loadCertificate } from '../platform/config/tls-files.js';
import { removePartialFiles, writeFileAtomically } from '../platform/files/atomic-file.js';
import { describeDatabase } from '../platform/database/database-url.js';
import type { Database, Tx } from '../platform/database/index.js';
import { ensureMigrated, isEmptyDatabase, openDatabase } from '../platform/database/open-database.js';
import { readUnmigrated } from '../platform/database/read-older.js';
import { Keystore } from '../platform/keystore/keystore.js';
import { hasNodeKeys } from '../platform/keystore/node-key.repository.js';
import { createRootKeyFile, readRootKeyCopy, RootKey, saveRootKeyFile } from '../platform/keystore/root-key.js';
import { newSetupCode, saveSetupCode } from '../platform/keystore/setup-code.js';
import { createLog } from '../platform/logging/logger.js';
import { StartError } from '../platform/start-error.js';
import { codeOf, toStartError } from '../platform/system-fault.js';
import { makeFolder } from './make-folder.js';

type InitOptions = {
  readonly folder: string;
  readonly databaseUrl?: string | undefined;
  /** Content of `node.json`. Defaults are filled in. */
  readonly file: unknown;
  /** Root key file of another process of the same guardian, to copy instead of generating a key. */
  readonly rootKey?: string | undefined;
  /** Receives the setup code for creating the first operator in a browser. It cannot be retrieved again. */
  readonly onSetupCode?: (code: string) => void;
};

/**
 * Creates a node: root key, database, first-epoch keys and, last, its configuration. An interrupted call therefore
 * leaves no `node.json`, and repeating it resumes the work.
 *
 * @throws StartError `ALREADY_INITIALISED`, `CONFIG_INVALID`, `TLS_REQUIRED`, or a database or file system error.
 */
export async function initNode(
  options: InitOptions,
  clock: Clock = new SystemClock(),
  rng: Rng = systemRng,
): Promise<NodeConfig> {
  const config = await checkOptions(options);
  try {
    await makeFolder(config.folder);
    const lock = FolderLock.tryAcquire(config.folder);
    if (lock === null) throw new StartError('ALREADY_RUNNING', 'another process uses this folder');
    try {
      return await withPrivateFiles(() => makeNode(config, options, clock, rng));
    } finally {
      lock.release();
    }
  } catch (cause) {
    throw toStartError(cause, 'cannot create the node');
  }
}

/** Runs every check that is possible before anything is written. */
async function checkOptions(options: InitOptions): Promise<NodeConfig> {
  const provider = options.databaseUrl ? 'postgresql' : 'sqlite';
  const config = new NodeConfig({ ...parseSettings(options.file), database: provider }, options);
  if (existsSync(join(config.folder, CONFIG_FILE))) {
    throw new StartError(
      'ALREADY_INITIALISED',
      `${config.folder} already holds a node: start it, or choose another folder`,
    );
  }
  loadCertificate(config);
  // Also checks that the database is reachable.
  await isEmptyDatabase(config.database);
  return config;
}

async function makeNode(config: NodeConfig, options: InitOptions, clock: Clock, rng: Rng): Promise<NodeConfig> {
  const configFile = join(config.folder, CONFIG_FILE);
  // Another init may have held the lock until now.
  if (existsSync(configFile)) throw new StartError('ALREADY_INITIALISED', 'folder already holds a node');
  await removePartialFiles(config.folder);
  await cryptoReady();
  await placeRootKey(config, options.rootKey, rng);
  const code = await createKeys(config, options, clock, rng);
  await writeFileAtomically(configFile, `${JSON.stringify(config.file, null, 2)}\n`);
  if (code !== null) options.onSetupCode?.(code);
  return config;
}

/** Writes the key file only if its key suits the database. It is never overwritten, so a wrong one would block a corrected `init`. */
async function placeRootKey(config: NodeConfig, copyFrom: string | undefined, rng: Rng): Promise<void> {
  if (copyFrom === undefined && !existsSync(config.keyFile)) {
    if ((await readUnmigrated(config.database, hasNodeKeys)) === true) throw holdsAnotherNode(config);
    await createRootKeyFile(config.keyFile, rng);
    return;
  }
  const root = await (copyFrom === undefined ? RootKey.load(config.keyFile) : readRootKeyCopy(copyFrom));
  try {
    await readUnmigrated(config.database, (reader) => new Keystore(root, reader, rng).refresh()).catch(
      (error: unknown) => {
        throw codeOf(error) === 'KEY_FILE_INVALID' ? holdsAnotherNode(config) : error;
      },
    );
    await saveRootKeyFile(config.keyFile, root);
  } finally {
    root.wipe();
  }
}

const holdsAnotherNode = ({ database }: NodeConfig): StartError =>
  new StartError(
    'KEY_FILE_INVALID',
    `${describeDatabase(database)} holds a node with another root key: pass that node's root.key with --root-key, or use an empty database`,
  );

/** Returns the setup code, or null if another process of this guardian has created the keys. */
async function createKeys(config: NodeConfig, options: InitOptions, clock: Clock, rng: Rng): Promise<string | null> {
  const root = await RootKey.load(config.keyFile);
  // An additional process may find an older database. Standard output is reserved for the command's result.
  const isUpgrade = !(await isEmptyDatabase(config.database));
  await ensureMigrated(config.database, { clock, log: createLog(isUpgrade ? 'info' : 'silent', process.stderr) });
  const database = await openDatabase(config.database);
  try {
    const keystore = new Keystore(root, database, rng);
    // Another init may have stored keys meanwhile. This checks that the root key unwraps them.
    await keystore.refresh();
    return await database.write(async (tx) => {
      const hasKeys = await hasNodeKeys(tx);
      if (!hasKeys) await keystore.createEpochKeys(tx, FOUNDING_EPOCH, clock.now());
      // An interrupted init has not shown its code, so it needs a new one.
      const isShownElsewhere = hasKeys && options.rootKey !== undefined;
      return isShownElsewhere ? null : await renewSetupCode(tx, database, clock, rng);
    });
  } finally {
    await database.close();
    root.wipe();
  }
}

/** Returns null if the node already has operators. */
async function renewSetupCode(tx: Tx, database: Database, clock: Clock, rng: Rng): Promise<string | null> {
  if (await new OperatorsRepository(database).hasAny(tx)) return null;
  const code = newSetupCode(rng);
  await saveSetupCode(tx, code, clock.now());
  return code;
}
