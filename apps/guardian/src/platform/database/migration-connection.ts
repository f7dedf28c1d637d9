import { existsSync } from 'node:fs';
import type { DatabaseLocation } from './database.js';
import { StartError } from '../start-error.js';
import { codeOf } from '../system-fault.js';
import { assertRows, type RowOf, type Shape } from './shape.js';
import { truncateLog } from './sqlite-erasure.js';
import type { SqlExecutor } from './transaction.js';

/** Advisory lock that serialises migrations across processes. Writers use a different one. */
const MIGRATION_LOCK = 0x77_6b_02;
const BUSY_TIMEOUT = 30_000;
/** Long work may pause between statements, so only keep-alive can tell the server that the client is gone and its locks are free. */
const SESSION_SETTINGS = [
  'SET LOCAL tcp_keepalives_idle = 10',
  'SET LOCAL tcp_keepalives_interval = 5',
  'SET LOCAL tcp_keepalives_count = 3',
  'SET LOCAL client_min_messages = warning',
].join('; ');
/** More patient than a node's pool, because giving up loses all the work so far. */
const SILENCE_MS = 15_000;

/** A dedicated connection for migrations. Unlike the write queue, it runs scripts and waits for as long as the server works. */
export interface MigrationConnection {
  /** Whether a migration was ever applied. */
  hasRecord(): Promise<boolean>;
  query<S extends Shape>(sql: string, shape: S): Promise<RowOf<S>[]>;
  /** Runs one statement or a script. */
  execute(sql: string): Promise<void>;
  /** Single statements with parameters. */
  readonly statements: SqlExecutor;
  /** Opens a read-only transaction with a consistent snapshot. */
  beginReading(): Promise<void>;
  /** Opens a transaction that excludes other migrations. */
  begin(): Promise<void>;
  commit(): Promise<void>;
  /** Closes the connection and rolls back anything uncommitted. */
  close(): Promise<void>;
}

/** Loads only the driver in use. A missing SQLite file is created for `write`, and otherwise gives null. */
export async function connectForMigration(location: DatabaseLocation, intent: 'write'): Promise<MigrationConnection>;
export async function connectForMigration(
  location: DatabaseLocation,
  intent: 'read' | 'write',
): Promise<MigrationConnection | null>;
export async function connectForMigration(
  location: DatabaseLocation,
  intent: 'read' | 'write',
): Promise<MigrationConnection | null> {
  if (location.provider === 'postgresql') return connectPostgres(location.url);
  if (intent === 'read' && !existsSync(location.path)) return null;
  return connectSqlite(location.path, intent);
}

async function connectSqlite(path: string, intent: 'read' | 'write'): Promise<MigrationConnection> {
  const { SqliteConnection } = await import('./sqlite-connection.js');
  const sqlite = new SqliteConnection(path, BUSY_TIMEOUT, intent);
  const execute = (sql: string): Promise<void> => {
    sqlite.run(sql);
    return Promise.resolve();
  };
  return {
    query: (sql, shape) => {
      const rows: unknown[] = sqlite.query(sql);
      assertRows(shape, rows);
      return Promise.resolve(rows);
    },
    execute,
    statements: {
      execute: (sql, params) => Promise.resolve(sqlite.execute(sql, params)),
      query: (sql, params) => Promise.resolve(sqlite.query(sql, params)),
    },
    beginReading: () => {
      sqlite.run('PRAGMA query_only = ON');
      // SQLite takes the snapshot at the first read.
      return execute('BEGIN; SELECT COUNT(*) FROM sqlite_master');
    },
    hasRecord: () =>
      Promise.resolve(sqlite.query("SELECT 1 FROM sqlite_master WHERE name = '_prisma_migrations'").length > 0),
    begin: () => {
      // Otherwise recreating a table would delete the rows that refer to it. This cannot be set inside a transaction.
      sqlite.run('PRAGMA foreign_keys = OFF');
      // Otherwise a dropped table leaves copies of keys in free pages, where a later erasure does not reach them.
      sqlite.run('PRAGMA secure_delete = ON');
      return execute('BEGIN IMMEDIATE');
    },
    commit: async () => {
      const broken = sqlite.query('PRAGMA foreign_key_check');
      if (broken.length > 0) throw new Error(`migration left ${String(broken.length)} rows that violate a foreign key`);
      await execute('COMMIT');
      // A restore erases the former contents. If this fails, the node truncates the log when it starts.
      truncateLog(sqlite);
    },
    close: () => {
      // Explicit, because the driver releases the file at an unspecified later time.
      if (sqlite.isInTransaction) sqlite.run('ROLLBACK');
      sqlite.close();
      return Promise.resolve();
    },
  };
}

async function connectPostgres(url: string): Promise<MigrationConnection> {
  const { POSTGRES_LIMITS, PostgresSession } = await import('./postgres-session.js');
  const limits = { ...POSTGRES_LIMITS, silenceMs: SILENCE_MS };
  const session = await PostgresSession.connect(url, limits).catch((cause: unknown) => {
    // The driver has no error code for a timeout or a closed connection.
    const isSilent = codeOf(cause) === '' && cause instanceof Error && /terminated|timeout/i.test(cause.message);
    if (!isSilent) throw cause;
    const what = 'PostgreSQL did not respond in time: check the host and port in DATABASE_URL, and any firewall';
    throw new StartError('DATABASE_UNAVAILABLE', what, { cause });
  });
  const query: MigrationConnection['query'] = async (sql, shape) => {
    const rows: unknown[] = (await session.run({ text: sql })).rows;
    assertRows(shape, rows);
    return rows;
  };
  const execute = async (sql: string): Promise<void> => {
    await session.run({ text: sql });
  };
  return {
    query,
    execute,
    statements: session,
    beginReading: () => execute(`BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY; ${SESSION_SETTINGS}`),
    hasRecord: async () => {
      const rows = await query("SELECT to_regclass('_prisma_migrations')::text AS found", { found: 'text?' });
      return rows[0]?.found !== null;
    },
    // The lock ends with the transaction, so it works behind a pooler that changes connections between them.
    begin: () =>
      execute(
        `BEGIN ISOLATION LEVEL READ COMMITTED; ${SESSION_SETTINGS}; SELECT pg_advisory_xact_lock(${String(MIGRATION_LOCK)})`,
      ),
    commit: () => session.commit(),
    close: () => session.end(),
  };
}
