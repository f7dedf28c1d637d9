// Fills tables before their indexes exist. Ids are random, so each row would otherwise read and write a page of every index.
import { dirname, resolve } from 'node:path';
import type { DatabaseLocation, DatabaseProvider } from './database.js';
import type { MigrationConnection } from './migration-connection.js';

/** Indexes that can be dropped by themselves. Those behind a primary key or another constraint cannot. */
const LIST_INDEXES: Readonly<Record<DatabaseProvider, string>> = {
  sqlite: `SELECT '"' || name || '"' AS name, tbl_name AS relation, sql AS definition
           FROM sqlite_master WHERE type = 'index' AND sql IS NOT NULL`,
  postgresql: `SELECT i.indexrelid::regclass::text AS name, t.relname::text AS relation,
                      pg_get_indexdef(i.indexrelid) AS definition
               FROM pg_index i JOIN pg_class t ON t.oid = i.indrelid JOIN pg_namespace s ON s.oid = t.relnamespace
               WHERE s.nspname = current_schema()
                 AND NOT EXISTS (SELECT 1 FROM pg_constraint WHERE conindid = i.indexrelid)`,
};
const INDEX = { name: 'text', relation: 'text', definition: 'text' } as const;

/**
 * Makes SQLite sort in temporary files beside the database. The driver's default is memory, which would grow with the number of
 * rows, and the system's temporary folder may be small or read-only. Call it before the transaction begins.
 */
export async function sortOnDisk(connection: MigrationConnection, location: DatabaseLocation): Promise<void> {
  if (location.provider !== 'sqlite') return;
  const folder = dirname(resolve(location.path)).replaceAll("'", "''");
  // The folder applies to the whole process, but no other connection uses temporary files.
  await connection.execute(`PRAGMA temp_store = FILE; PRAGMA temp_store_directory = '${folder}'`);
}

/** Drops the indexes of some tables, runs `fill`, and builds them again. A duplicate in a unique index fails only then. */
export async function withDeferredIndexes(
  connection: MigrationConnection,
  provider: DatabaseProvider,
  tables: readonly string[],
  fill: () => Promise<void>,
): Promise<void> {
  const all = await connection.query(LIST_INDEXES[provider], INDEX);
  const indexes = all.filter(({ relation }) => tables.includes(relation));
  for (const { name } of indexes) await connection.execute(`DROP INDEX ${name}`);
  await fill();
  for (const { definition } of indexes) await connection.execute(definition);
}
