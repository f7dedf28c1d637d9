import { StartError } from '../start-error.js';
import type { DatabaseLocation } from './database.js';
import { sortOnDisk, withDeferredIndexes } from './deferred-indexes.js';
import { connectForMigration, type MigrationConnection } from './migration-connection.js';
import { applyMigrations, dropTables, type Migration, readMigrations, tablesOf } from './migrations.js';
import { type SqlExecutor, Transaction } from './transaction.js';

/**
 * Replaces a database's contents in one transaction: creates the tables of an earlier schema, fills them, and applies
 * the later migrations. After a crash, a full disk or an error the database is unchanged.
 *
 * @param location - Must not be in use. A missing SQLite file is created.
 * @param schema - The last migration that the rows conform to.
 * @param afterwards - Runs on the fully migrated database, before the commit.
 * @param known - By default the migrations of this version.
 * @throws StartError DATABASE_NEWER if `schema` is unknown; ALREADY_RUNNING if a node uses the database.
 */
export async function rebuildDatabase<T>(
  location: DatabaseLocation,
  schema: string,
  fill: (statements: SqlExecutor) => Promise<void>,
  afterwards: (tx: Transaction) => Promise<T>,
  known?: readonly Migration[],
): Promise<T> {
  const migrations = known ?? (await readMigrations(location.provider));
  const last = migrations.findIndex(({ name }) => name === schema);
  if (last < 0) {
    const todo = 'update this software';
    throw new StartError(
      'DATABASE_NEWER',
      `rows belong to migration ${schema}, which this version does not know: ${todo}`,
    );
  }
  const connection = await connectForMigration(location, 'write');
  try {
    await requireUnused(connection, location);
    await sortOnDisk(connection, location);
    await connection.begin();
    await dropTables(connection, location.provider, migrations);
    await connection.execute('DROP TABLE IF EXISTS _prisma_migrations');
    await applyMigrations(connection, migrations.slice(0, last + 1));
    await withDeferredIndexes(connection, location.provider, tablesOf(migrations), () => fill(connection.statements));
    // Before the later migrations, which may insert rows of their own.
    if (location.provider === 'postgresql') await setSequences(connection, tablesOf(migrations));
    await applyMigrations(connection, migrations.slice(last + 1));
    const tx = new Transaction(connection.statements);
    const result = await afterwards(tx);
    tx.end();
    await connection.commit();
    return result;
  } finally {
    await connection.close();
  }
}

/** The folder's lock reveals a running node with SQLite, but a node with PostgreSQL may run on another machine. */
export async function requireUnused(connection: MigrationConnection, { provider }: DatabaseLocation): Promise<void> {
  if (provider === 'sqlite') return;
  const [row] = await connection.query(
    `SELECT COUNT(*)::int AS n FROM pg_stat_activity
     WHERE datname = current_database() AND application_name = 'wardkeep-guardian'`,
    { n: 'integer' },
  );
  if (row?.n === 0) return;
  throw new StartError('ALREADY_RUNNING', 'a node uses this database: stop all of its processes');
}

/** Rows were inserted with explicit ids, so each sequence must continue above them. */
async function setSequences(connection: MigrationConnection, tables: readonly string[]): Promise<void> {
  // From the catalogue, because the tables may be those of an earlier schema.
  const numbered = await connection.query(
    `SELECT quote_ident(table_name) AS relation, quote_ident(column_name) AS field,
            quote_literal(pg_get_serial_sequence(quote_ident(table_name), column_name)) AS sequence
     FROM information_schema.columns
     WHERE table_schema = current_schema() AND column_default LIKE 'nextval(%'
       AND table_name IN (${tables.map((table) => `'${table}'`).join()})`,
    { relation: 'text', field: 'text', sequence: 'text' },
  );
  for (const { relation, field, sequence } of numbered)
    await connection.execute(`SELECT setval(${sequence}, COALESCE(MAX(${field}), 0) + 1, false) FROM ${relation}`);
}
