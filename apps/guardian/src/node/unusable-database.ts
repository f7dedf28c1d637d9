// A restore over a database that this version cannot read. It may hold shares that exist nowhere else, so it is moved, never deleted.
import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync, renameSync } from 'node:fs';
import { mkdtemp, readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { type SecretBytes, systemRng } from '@wardkeep/crypto/internal';
import type { NodeConfig } from '../platform/config/node-config.js';
import { withTemporary } from '../platform/files/temporary-files.js';
import { writeFileAtomically } from '../platform/files/atomic-file.js';
import type { DatabaseLocation } from '../platform/database/index.js';
import { connectForMigration } from '../platform/database/migration-connection.js';
import { syncFolder } from '../platform/database/migration-snapshot.js';
import { isEmptyDatabase } from '../platform/database/open-database.js';
import { KEY_SOURCE_FILE, KeySource } from '../platform/keystore/key-source.js';
import { prepareRootKey } from '../platform/keystore/next-root-key.js';
import { RootKey } from '../platform/keystore/root-key.js';
import { StartError } from '../platform/start-error.js';
import { codeOf } from '../platform/system-fault.js';

type Fault = 'damaged' | 'newer';

/** SQLite's and PostgreSQL's codes for corrupt data. A full disk or a denied access is no reason to move a database. */
const CORRUPT = /^(SQLITE_CORRUPT|SQLITE_NOTADB|XX001|XX002)/;

/**
 * Decides whether a restore moves the existing database aside.
 *
 * @param name - The value that `replace` must have. Shares in an unreadable database cannot be counted, so the operator
 *   must confirm.
 * @returns Path of the SQLite file to move; null if the database is readable or absent.
 * @throws StartError DATABASE_NEWER or DATABASE_UNAVAILABLE without that confirmation, and on PostgreSQL, where the
 *   database may also hold tables of other programs.
 */
export async function findDatabaseToMove(
  location: DatabaseLocation,
  name: string,
  replace: string | null,
): Promise<string | null> {
  const fault = await findFault(location);
  if (fault === null) return null;
  if (location.provider === 'sqlite' && replace === name) return location.path;
  const what = fault === 'newer' ? 'was written by another version, which may still run it' : 'is damaged';
  const todo =
    location.provider === 'sqlite'
      ? `to move it aside and restore, repeat this with --replace "${name}"`
      : 'keep it, create an empty database, and repeat this with DATABASE_URL set to the new one';
  throw new StartError(fault === 'newer' ? 'DATABASE_NEWER' : 'DATABASE_UNAVAILABLE', `database ${what}: ${todo}`);
}

async function findFault(location: DatabaseLocation): Promise<Fault | null> {
  try {
    if (await isEmptyDatabase(location)) return null;
    return location.provider === 'postgresql' || (await passesQuickCheck(location)) ? null : 'damaged';
  } catch (error) {
    if (codeOf(error) === 'DATABASE_NEWER') return 'newer';
    if (CORRUPT.test(codeOf(error instanceof StartError ? error.cause : error))) return 'damaged';
    throw error;
  }
}

/** Reads every page: most damage does not show when the file is opened. */
async function passesQuickCheck(location: DatabaseLocation): Promise<boolean> {
  const connection = await connectForMigration(location, 'read');
  if (connection === null) return true;
  try {
    const [result] = await connection.query('PRAGMA quick_check(1)', { quick_check: 'text' });
    return result?.quick_check === 'ok';
  } finally {
    await connection.close();
  }
}

/**
 * Builds a new SQLite database next to the existing one, then moves the existing one into a new folder. Nothing moves
 * if `fill` fails.
 *
 * @param rootKey - The new database's root key. It is prepared here; the caller settles it.
 */
export async function replaceMovingAside<T>(
  config: NodeConfig,
  path: string,
  rootKey: SecretBytes,
  fill: (location: DatabaseLocation) => Promise<T>,
): Promise<T & { readonly oldDatabase: string }> {
  // Named so that `removePartialFiles` finds it after a kill.
  const next = join(dirname(path), `.${basename(path)}.${process.pid}.${randomUUID()}`);
  return withTemporary(next, async () => {
    const filled = await withTemporary(`${next}-journal`, () => fill({ provider: 'sqlite', path: next }));
    await prepareRootKey(config, rootKey);
    const movedTo = await mkdtemp(join(dirname(path), 'old-database-'));
    await copyReplacedKey(config, rootKey, movedTo);
    // Synchronous, so that no signal handler runs between the renames. The write-ahead log goes first: SQLite would apply it to the
    // new file. Migration snapshots go along, because they can be newer than the share file.
    const companions = readdirSync(dirname(path)).filter((name) => isCompanion(name, basename(path)));
    for (const name of [...companions, basename(path)]) renameSync(join(dirname(path), name), join(movedTo, name));
    renameSync(next, path);
    for (const folder of [movedTo, dirname(path)]) await syncFolder(folder);
    return { ...filled, oldDatabase: movedTo };
  });
}

const isCompanion = (name: string, database: string): boolean =>
  name.startsWith(`${database}.before-`) || ['-wal', '-shm', '-journal'].some((suffix) => name === database + suffix);

/** The old database needs its own root key. An unchanged key is not copied: the copy would bypass a passphrase that is set later. */
async function copyReplacedKey(config: NodeConfig, rootKey: SecretBytes, folder: string): Promise<void> {
  if (await new KeySource(config, systemRng).keeps(new RootKey(rootKey))) return;
  for (const file of [config.keyFile, join(config.folder, KEY_SOURCE_FILE)])
    if (existsSync(file)) await writeFileAtomically(join(folder, basename(file)), await readFile(file));
}
