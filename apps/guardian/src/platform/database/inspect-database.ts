// Examines a database without writing to it, whether or not a node is using it.
import { stat } from 'node:fs/promises';
import { StartError } from '../start-error.js';
import { codeOf } from '../system-fault.js';
import type { Database, DatabaseLocation } from './database.js';
import { connectForMigration, type MigrationConnection } from './migration-connection.js';
import { findPending, readMigrations } from './migrations.js';
import { coded } from './open-database.js';
import { UncommittedDatabase } from './read-older.js';
import { TABLES } from './tables.js';
import { Transaction } from './transaction.js';

/** A quick check reads every page, and a running node cannot truncate its write-ahead log meanwhile. */
export const MAX_CHECKED_BYTES = 128 * 1024 * 1024;

const QUERY_CANCELED = '57014';

export interface Inspection {
  /** `older`: the next start migrates it. */
  readonly schema: 'empty' | 'older' | 'current';
  /** Unchecked for PostgreSQL and for a large SQLite file. */
  readonly integrity: 'intact' | 'damaged' | 'unchecked';
  /** Faults that keep a PostgreSQL server from storing the node's writes. */
  readonly serverFaults: readonly ('read-only' | 'no-privileges' | 'no-fsync' | 'asynchronous-commit' | 'pooler')[];
}

const NO_DATABASE: Inspection = { schema: 'empty', integrity: 'unchecked', serverFaults: [] };

/**
 * @param read - Runs only if the schema is current and neither damage nor an unsuitable pooler was found.
 * @param limitMs - Limits the wait for a lock, and each of PostgreSQL's statements.
 * @throws StartError `DATABASE_NEWER`, `DATABASE_EARLY_FORMAT`, `DATABASE_UNAVAILABLE`; or the driver's error.
 */
export async function inspectDatabase<T>(
  location: DatabaseLocation,
  limitMs: number,
  read: (database: Database) => Promise<T>,
): Promise<Inspection & { readonly value?: T }> {
  const connection = await coded(() => connectForMigration(location, 'read'));
  if (connection === null) return NO_DATABASE;
  try {
    const isSqlite = location.provider === 'sqlite';
    // Before the transaction, which is read-only on any server.
    const serverFaults = isSqlite ? [] : await listServerFaults(connection, location.url);
    if (isSqlite) await connection.execute(`PRAGMA busy_timeout = ${limitMs}`);
    await connection.beginReading();
    if (!isSqlite) await connection.execute(`SET LOCAL statement_timeout = ${limitMs}`);
    const integrity = isSqlite ? await checkIntegrity(connection, location.path) : 'unchecked';
    if (integrity === 'damaged') return { ...NO_DATABASE, integrity };
    const migrations = await readMigrations(location.provider);
    const { length: pending } = await findPending(connection, migrations);
    if (pending > 0) return { schema: pending === migrations.length ? 'empty' : 'older', integrity, serverFaults };
    if (!isSqlite && !(await mayWriteTables(connection))) serverFaults.push('no-privileges');
    if (serverFaults.includes('pooler')) return { schema: 'current', integrity, serverFaults };
    const value = await read(new UncommittedDatabase(location.provider, new Transaction(connection.statements)));
    return { schema: 'current', integrity, serverFaults, value };
  } catch (cause) {
    if (codeOf(cause) !== QUERY_CANCELED) throw cause;
    const what = 'a query of the database timed out: look for a transaction that holds a lock';
    throw new StartError('DATABASE_UNAVAILABLE', what, { cause });
  } finally {
    await connection.close();
  }
}

async function checkIntegrity(connection: MigrationConnection, path: string): Promise<Inspection['integrity']> {
  if ((await stat(path)).size > MAX_CHECKED_BYTES) return 'unchecked';
  const [result] = await connection.query('PRAGMA quick_check(1)', { quick_check: 'text' });
  return result?.quick_check === 'ok' ? 'intact' : 'damaged';
}

async function listServerFaults(
  connection: MigrationConnection,
  url: string,
): Promise<Inspection['serverFaults'][number][]> {
  const { losesPreparedStatements } = await import('./pooler-probe.js');
  const [settings] = await connection.query(
    `SELECT current_setting('transaction_read_only') AS read_only, current_setting('fsync') AS fsync,
       current_setting('synchronous_commit') AS synchronous_commit`,
    { read_only: 'text', fsync: 'text', synchronous_commit: 'text' },
  );
  return [
    ...(settings?.read_only === 'on' ? (['read-only'] as const) : []),
    ...(settings?.fsync === 'off' ? (['no-fsync'] as const) : []),
    ...(settings?.synchronous_commit === 'off' ? (['asynchronous-commit'] as const) : []),
    ...((await losesPreparedStatements(url)) ? (['pooler'] as const) : []),
  ];
}

async function mayWriteTables(connection: MigrationConnection): Promise<boolean> {
  const lacking = await connection.query(
    `SELECT name FROM unnest('{${Object.keys(TABLES).join()}}'::text[]) AS name,
       unnest('{SELECT,INSERT,UPDATE,DELETE}'::text[]) AS privilege WHERE NOT has_table_privilege(name, privilege)`,
    { name: 'text' },
  );
  return lacking.length === 0;
}
