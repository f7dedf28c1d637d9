import { createHash, randomUUID } from 'node:crypto';
import { readdir, readFile, rm } from 'node:fs/promises';
import { EARLY_FORMAT_GUIDE, isEarlyMigration } from '@wardkeep/protocol/internal/early-format';
import { isStrayFile } from '@wardkeep/protocol/internal';
import { type Clock, SystemClock } from '../clock/clock.js';
import type { Log } from '../logging/logger.js';
import { StartError } from '../start-error.js';
import type { DatabaseLocation, DatabaseProvider } from './database.js';
import { connectForMigration, type MigrationConnection } from './migration-connection.js';
import { SNAPSHOT_LIFETIME, writeSnapshot } from './migration-snapshot.js';

export type Migration = { readonly name: string; readonly sql: string };

/** Prisma's migration table, in SQL that both engines accept, so that Prisma's tools can read the history. */
const RECORD_TABLE = `CREATE TABLE IF NOT EXISTS _prisma_migrations (
  id VARCHAR(36) NOT NULL PRIMARY KEY, checksum VARCHAR(64) NOT NULL, finished_at TIMESTAMPTZ,
  migration_name VARCHAR(255) NOT NULL, logs TEXT, rolled_back_at TIMESTAMPTZ,
  started_at TIMESTAMPTZ NOT NULL DEFAULT CURRENT_TIMESTAMP, applied_steps_count INTEGER NOT NULL DEFAULT 0)`;
const APPLIED =
  'SELECT migration_name, checksum FROM _prisma_migrations WHERE finished_at IS NOT NULL AND rolled_back_at IS NULL';
const APPLIED_SHAPE = { migration_name: 'text', checksum: 'text' } as const;

/** File URL of the folder with one engine's schema and migrations. Ends in a slash. */
export const schemaFolder = (provider: DatabaseProvider): URL =>
  new URL(`../../../../../prisma/${provider}/`, import.meta.url);

/** Reads the migrations of one engine, oldest first. */
export async function readMigrations(provider: DatabaseProvider): Promise<Migration[]> {
  const folder = new URL('migrations/', schemaFolder(provider));
  const entries = await readdir(folder, { withFileTypes: true });
  const names = entries
    .filter((entry) => entry.isDirectory() && !isStrayFile(entry.name))
    .map((entry) => entry.name)
    .sort();
  return Promise.all(
    names.map(async (name) => ({ name, sql: await readFile(new URL(`${name}/migration.sql`, folder), 'utf8') })),
  );
}

type Applied = ReadonlyMap<string, string>;

async function findApplied(connection: MigrationConnection): Promise<Applied> {
  if (!(await connection.hasRecord())) return new Map();
  const rows = await connection.query(APPLIED, APPLIED_SHAPE);
  return new Map(rows.map((row) => [row.migration_name, row.checksum]));
}

const checksumOf = (sql: string): string => createHash('sha256').update(sql).digest('hex');

/** Returns the migrations that are not applied yet. */
function comparePending(migrations: readonly Migration[], applied: Applied): Migration[] {
  if ([...applied.values()].some(isEarlyMigration)) {
    const todo = `export its backups with wardkeep guardian backup, and set up a new node in a new folder and database (${EARLY_FORMAT_GUIDE})`;
    throw new StartError('DATABASE_EARLY_FORMAT', `database is in the early format, which cannot be migrated: ${todo}`);
  }
  const known = new Set(migrations.map(({ name }) => name));
  const unknown = [...applied.keys()].find((name) => !known.has(name));
  if (unknown !== undefined) {
    const todo = 'start the newer version, or go back as docs/operations/upgrading.md describes';
    throw new StartError(
      'DATABASE_NEWER',
      `database has migration ${unknown}, which this version does not know: ${todo}`,
    );
  }
  const changed = migrations.find(({ name, sql }) => (applied.get(name) ?? checksumOf(sql)) !== checksumOf(sql));
  if (changed !== undefined) {
    const todo = 'use the version that made this database';
    throw new StartError('DATABASE_NEWER', `migration ${changed.name} was changed after it had been applied: ${todo}`);
  }
  return migrations.filter(({ name }) => !applied.has(name));
}

/**
 * Cleans up after a killed tool that records a migration first and then applies it without a transaction, as Prisma's
 * engine does. If no migration has ever finished, no node has used the database and its tables are empty.
 */
async function removeHalfApplied(
  connection: MigrationConnection,
  provider: DatabaseProvider,
  [first]: readonly Migration[],
): Promise<void> {
  const begun = await connection.query('SELECT migration_name FROM _prisma_migrations WHERE finished_at IS NULL', {
    migration_name: 'text',
  });
  if (begun.some(({ migration_name: name }) => name === first?.name) && (await findApplied(connection)).size === 0) {
    await dropTables(connection, provider, first === undefined ? [] : [first]);
  }
  await connection.execute('DELETE FROM _prisma_migrations WHERE finished_at IS NULL');
}

/** @returns Every name that a table has at some point of these migrations. */
export const tablesOf = (migrations: readonly Migration[]): string[] =>
  migrations.flatMap(({ sql }) =>
    [...sql.matchAll(/(?:^CREATE TABLE|RENAME TO) "(\w+)"/gm)].map(([, name = '']) => name),
  );

/** Drops the tables that these migrations create, if they exist. */
export async function dropTables(
  connection: MigrationConnection,
  provider: DatabaseProvider,
  migrations: readonly Migration[],
): Promise<void> {
  const cascade = provider === 'postgresql' ? ' CASCADE' : '';
  for (const table of tablesOf(migrations)) await connection.execute(`DROP TABLE IF EXISTS "${table}"${cascade}`);
}

/** Applies and records migrations in the open transaction. */
export async function applyMigrations(
  connection: MigrationConnection,
  migrations: readonly Migration[],
): Promise<void> {
  await connection.execute(RECORD_TABLE);
  for (const { name, sql } of migrations) {
    await connection.execute(sql);
    await connection.execute(
      `INSERT INTO _prisma_migrations (id, checksum, finished_at, migration_name, applied_steps_count)
       VALUES ('${randomUUID()}', '${checksumOf(sql)}', CURRENT_TIMESTAMP, '${name}', 1)`,
    );
  }
}

/**
 * @param migrations - All migrations of this version.
 * @throws StartError as {@link describeMigrations}.
 */
export async function findPending(
  connection: MigrationConnection,
  migrations: readonly Migration[],
): Promise<Migration[]> {
  return comparePending(migrations, await findApplied(connection));
}

type MigrationState = {
  /** Nothing was ever applied: no node has used it. */
  readonly isEmpty: boolean;
  readonly isPending: boolean;
};

/**
 * Inspects a database without changing it or creating a SQLite file.
 *
 * @throws StartError `DATABASE_NEWER` if a migration was changed after it was applied, or the database is from a newer
 *   version.
 */
export async function describeMigrations(location: DatabaseLocation): Promise<MigrationState> {
  const migrations = await readMigrations(location.provider);
  const connection = await connectForMigration(location, 'read');
  if (connection === null) return { isEmpty: true, isPending: true };
  try {
    const applied = await findApplied(connection);
    return { isEmpty: applied.size === 0, isPending: comparePending(migrations, applied).length > 0 };
  } finally {
    await connection.close();
  }
}

export interface MigrateOptions {
  /** Gets a line for the snapshot and for each migration. */
  readonly log?: Log;
  /** Dates the snapshot. */
  readonly clock?: Clock;
  /** Those of this version by default. */
  readonly migrations?: readonly Migration[];
}

/**
 * Applies all pending migrations in one transaction. After a crash or a full disk the database is unchanged, and the
 * next start tries again. Concurrent processes take turns. An existing SQLite database is first copied to a snapshot.
 *
 * @returns Names of the migrations applied.
 * @throws StartError SNAPSHOT_FAILED, and as {@link describeMigrations}.
 */
export async function migrate(location: DatabaseLocation, options: MigrateOptions = {}): Promise<string[]> {
  const migrations = options.migrations ?? (await readMigrations(location.provider));
  const connection = await connectForMigration(location, 'write');
  try {
    await connection.begin();
    await connection.execute(RECORD_TABLE);
    const pending = await findPending(connection, migrations);
    const names = pending.map(({ name }) => name);
    if (names.length > 0) options.log?.info({ migrations: names }, 'migrating database');
    // Within the transaction, so that nothing is written between the snapshot and the migration.
    const snapshot = pending.length < migrations.length ? await takeSnapshot(location, pending, options) : null;
    try {
      await removeHalfApplied(connection, location.provider, migrations);
      await applyMigrations(connection, pending);
    } catch (error) {
      // The database is unchanged, and the operator may go back to a version that never deletes snapshots.
      if (snapshot !== null) await rm(snapshot);
      throw error;
    }
    await connection.commit();
    for (const migration of names) options.log?.info({ migration }, 'migration applied');
    return names;
  } finally {
    await connection.close();
  }
}

async function takeSnapshot(
  location: DatabaseLocation,
  [next]: readonly Migration[],
  { log, clock = new SystemClock() }: MigrateOptions,
): Promise<string | null> {
  if (location.provider !== 'sqlite' || next === undefined) return null;
  const now = clock.now();
  const snapshot = await writeSnapshot(location.path, next.name, now);
  log?.info({ snapshot, keptUntil: new Date(now + SNAPSHOT_LIFETIME).toISOString() }, 'database snapshot written');
  return snapshot;
}
