import type { OpenShareFile, ShareCell, SharedTable } from '@wardkeep/protocol/internal';
import { ProtocolError } from '@wardkeep/protocol/internal';
import type { DatabaseLocation } from '../../platform/database/index.js';
import type { Migration } from '../../platform/database/migrations.js';
import { rebuildDatabase } from '../../platform/database/rebuild.js';
import type { SqlExecutor, Transaction } from '../../platform/database/transaction.js';
import { INSERT_BATCH_SIZE, insertRows } from '../../platform/database/whole-tables.js';
import { codeOf } from '../../platform/system-fault.js';

const BYTES_AT_ONCE = 1024 * 1024;
const NAME = /^[a-z][a-z0-9_]*$/;
/** The engines' own tables, such as PostgreSQL's list of users. */
const CATALOGUE = /^(pg|sqlite)_/;

/**
 * Replaces a database with the rows of a share file in one transaction. Rows of an earlier schema are migrated.
 *
 * @param location - The database, which need not exist. No node may be using it.
 * @param file - A share file whose rows have not been read yet.
 * @param afterwards - Runs before the commit and may check or add rows. If it throws, everything is rolled back.
 * @throws ProtocolError as `openShareFile`, and SHARE_FILE_NEWER for a file from a later release.
 */
export async function importShareFile<T>(
  location: DatabaseLocation,
  file: OpenShareFile,
  afterwards: (tx: Transaction) => Promise<T>,
  migrations?: readonly Migration[],
): Promise<T> {
  const { schema, software } = file.header;
  try {
    return await rebuildDatabase(location, schema, (statements) => insertAll(statements, file), afterwards, migrations);
  } catch (cause) {
    if (codeOf(cause) !== 'DATABASE_NEWER') throw cause;
    const what = `share file was written by version ${software} with migration ${schema}, which this version lacks`;
    throw new ProtocolError('SHARE_FILE_NEWER', `${what}: update this software`, { cause });
  }
}

async function insertAll(statements: SqlExecutor, { rows }: OpenShareFile): Promise<void> {
  let table: SharedTable | null = null;
  let waiting: (readonly ShareCell[])[] = [];
  let size = 0;
  const flush = async (): Promise<void> => {
    if (table !== null && waiting.length > 0) await insertRows(statements, table, waiting);
    [waiting, size] = [[], 0];
  };
  for await (const row of rows) {
    if (row.table !== table) {
      await flush();
      requireNames(row.table);
      table = row.table;
    }
    waiting.push(row.cells);
    size += row.cells.reduce<number>((sum, cell) => sum + (cell instanceof Uint8Array ? cell.length : 0), 0);
    if (waiting.length === INSERT_BATCH_SIZE || size > BYTES_AT_ONCE) await flush();
  }
  await flush();
}

/** Table and column names come from an untrusted file and are interpolated into SQL. */
function requireNames({ name, columns }: SharedTable): void {
  if (!CATALOGUE.test(name) && [name, ...columns].every((each) => NAME.test(each))) return;
  throw new ProtocolError('SHARE_FILE_ALTERED', 'share file contains an invalid table or column name');
}
