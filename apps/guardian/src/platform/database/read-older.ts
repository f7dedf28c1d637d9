// Lets commands read a database of an earlier schema with today's repositories, without migrating it.
import type { Reads, SqlValue } from './reader.js';
import { Database, type DatabaseLocation, type DatabaseProvider } from './database.js';
import { connectForMigration } from './migration-connection.js';
import { applyMigrations, findPending, readMigrations } from './migrations.js';
import { hasPendingMigrations, isEmptyDatabase, openDatabase } from './open-database.js';
import { requireUnused } from './rebuild.js';
import { type SqlExecutor, Transaction } from './transaction.js';

const unsupported = (): Promise<never> => Promise.reject(new Error('an uncommitted database supports only SQL reads'));

/** Presents an open migration transaction as a database, for repositories that read it. */
export class UncommittedDatabase extends Database {
  constructor(
    readonly provider: DatabaseProvider,
    private readonly tx: Transaction,
  ) {
    super();
  }

  protected override rows(sql: string, params: readonly SqlValue[]): Promise<unknown[]> {
    return this.tx.rows(sql, params);
  }

  override prisma = unsupported;
  override write = unsupported;
  override freeBytes = unsupported;
  override scrub = unsupported;
  override close = unsupported;
}

/**
 * Reads tables that every release has, such as `node_keys`, from one snapshot. Needs no lock.
 *
 * @returns Null if no node has used the database.
 */
export async function readUnmigrated<T>(
  location: DatabaseLocation,
  read: (reader: Reads) => Promise<T>,
): Promise<T | null> {
  const connection = (await isEmptyDatabase(location)) ? null : await connectForMigration(location, 'read');
  if (connection === null) return null;
  try {
    await connection.beginReading();
    return await read(new Transaction(connection.statements));
  } finally {
    await connection.close();
  }
}

/**
 * Applies the pending migrations in a transaction, runs `read`, and rolls back.
 *
 * @param location - The caller holds the folder's lock, because the transaction blocks all writers.
 * @throws StartError ALREADY_RUNNING when a node on another machine uses the database; DATABASE_NEWER.
 */
export async function readAsMigrated<T>(
  location: DatabaseLocation,
  read: (database: Database, snapshot: SqlExecutor) => Promise<T>,
): Promise<T> {
  const migrations = await readMigrations(location.provider);
  const connection = await connectForMigration(location, 'write');
  try {
    await requireUnused(connection, location);
    await connection.begin();
    await applyMigrations(connection, await findPending(connection, migrations));
    const database = new UncommittedDatabase(location.provider, new Transaction(connection.statements));
    return await read(database, connection.statements);
  } finally {
    await connection.close();
  }
}

/**
 * Reads a database of this release or an earlier one, and leaves its schema as it is.
 *
 * @param location - The caller holds the folder's lock.
 * @throws StartError as {@link readAsMigrated}.
 */
export async function readDatabase<T>(
  location: DatabaseLocation,
  read: (database: Database) => Promise<T>,
): Promise<T> {
  if (await hasPendingMigrations(location)) return readAsMigrated(location, read);
  const database = await openDatabase(location, 'read');
  try {
    return await read(database);
  } finally {
    await database.close();
  }
}
