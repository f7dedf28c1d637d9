import { StartError } from '../start-error.js';
import { toStartError } from '../system-fault.js';
import type { Database, DatabaseLocation } from './database.js';
import { describeMigrations, migrate, type MigrateOptions } from './migrations.js';

/**
 * Brings the schema up to date.
 *
 * @throws StartError `DATABASE_UNAVAILABLE`, `DATABASE_NEWER`, `SNAPSHOT_FAILED`, or a system error as mapped by
 *   {@link toStartError}.
 */
export async function ensureMigrated(location: DatabaseLocation, options: MigrateOptions = {}): Promise<void> {
  if (await hasPendingMigrations(location)) await coded(() => migrate(location, options));
}

/** @throws StartError as {@link ensureMigrated}. */
export async function hasPendingMigrations(location: DatabaseLocation): Promise<boolean> {
  return coded(async () => (await describeMigrations(location)).isPending);
}

/**
 * Whether no node has ever used a database. Does not create a missing one.
 *
 * @throws StartError as {@link ensureMigrated}.
 */
export async function isEmptyDatabase(location: DatabaseLocation): Promise<boolean> {
  return coded(async () => (await describeMigrations(location)).isEmpty);
}

/** Gives any failure of the work a code and advice. */
export async function coded<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    const error = toStartError(cause, 'database cannot be used');
    if (error instanceof StartError) throw error;
    const reason = cause instanceof Error ? cause.message : 'unknown error';
    throw new StartError('DATABASE_UNAVAILABLE', `database cannot be opened or migrated: ${reason}`, { cause });
  }
}

/**
 * Opens a database whose schema is up to date; the caller closes it. Only the driver of the engine in use is loaded.
 *
 * @param intent - On SQLite, `write` requires the folder's lock, and `read` is safe next to a running node.
 */
export async function openDatabase(location: DatabaseLocation, intent: 'read' | 'write' = 'write'): Promise<Database> {
  if (location.provider === 'sqlite') {
    const { SqliteDatabase } = await import('./sqlite-database.js');
    return new SqliteDatabase(location.path, intent);
  }
  const { PostgresDatabase } = await import('./postgres-database.js');
  return new PostgresDatabase(location.url);
}
