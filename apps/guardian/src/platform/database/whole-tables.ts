// Reads and fills whole tables in constant memory. Names are dynamic, because the tables may be those of an earlier schema.
import { type Compilable, QueryCreator, sql } from 'kysely';
import { kysely, precompile } from './query.js';
import { isSqlValue, parametersOf, type SqlValue } from './reader.js';
import type { Shape } from './shape.js';
import type { SqlExecutor } from './transaction.js';

/** A row's values, in the order of its columns. */
type Cells = readonly SqlValue[];

interface TableSource {
  readonly table: string;
  readonly columns: Shape;
  readonly key: readonly string[];
  /** Restricts the rows to those with this value. */
  readonly only?: { readonly column: string; readonly value: string };
}

/** Rows per statement of {@link insertRows}. */
export const INSERT_BATCH_SIZE = 32;

/** Builds queries on tables that the model need not have. */
export const anySchema = new QueryCreator<Record<string, Record<string, SqlValue>>>({ executor: kysely.getExecutor() });

/** Returns a query's rows unchecked. */
export function queryRows(executor: SqlExecutor, query: Compilable): Promise<unknown[]> {
  const compiled = query.compile();
  return executor.query(compiled.sql, parametersOf(compiled));
}

function cellOf(row: unknown, column: string): SqlValue {
  const value: unknown = typeof row === 'object' && row !== null ? Reflect.get(row, column) : undefined;
  if (!isSqlValue(value)) throw new Error(`database column ${column} has an unexpected value`);
  return value;
}

/**
 * Yields all rows of a table in key order.
 *
 * @param snapshot - A connection in a transaction with a consistent snapshot.
 * @param check - Validates each page. Without it, damaged rows are passed on as they are.
 */
export async function* pagesOf(
  snapshot: SqlExecutor,
  { table, columns, key, only }: TableSource,
  limit: number,
  check?: (rows: unknown[]) => void,
): AsyncGenerator<readonly Cells[]> {
  const names = Object.keys(columns);
  const selectPage = precompile((after: Cells | null) => {
    let query = anySchema.selectFrom(table).select(names).limit(sql.lit(limit));
    for (const column of key) query = query.orderBy(column);
    if (only !== undefined) query = query.where(only.column, '=', only.value);
    // Kysely's own tuples have a fixed length.
    return after === null
      ? query
      : query.where(sql`(${sql.join(key.map((column) => sql.ref(column)))})`, '>', sql`(${sql.join(after)})`);
  });
  for (let after: Cells | null = null; ;) {
    const rows = await queryRows(snapshot, selectPage(after));
    check?.(rows);
    if (rows.length > 0) yield rows.map((row) => names.map((name) => cellOf(row, name)));
    if (rows.length < limit) return;
    after = key.map((column) => cellOf(rows.at(-1), column));
  }
}

type TableTarget = { readonly name: string; readonly columns: readonly string[] };
const insertSql = new WeakMap<TableTarget, Readonly<Record<'one' | 'batch', string>>>();

/** `concat` is many times faster than `flat`. */
const NO_CELLS: Cells = [];

function compileInsert({ name, columns }: TableTarget, count: number): string {
  const row = Object.fromEntries(columns.map((column) => [column, 0]));
  return anySchema
    .insertInto(name)
    .values(Array.from({ length: count }, () => row))
    .compile().sql;
}

/**
 * Inserts a full batch with one statement, and fewer rows one by one, so that a table needs only two prepared statements.
 *
 * @param table - Pass the same object for all rows of a table: its SQL is cached by identity.
 * @param rows - At most {@link INSERT_BATCH_SIZE}.
 */
export async function insertRows(executor: SqlExecutor, table: TableTarget, rows: readonly Cells[]): Promise<void> {
  const texts = insertSql.get(table) ?? {
    one: compileInsert(table, 1),
    batch: compileInsert(table, INSERT_BATCH_SIZE),
  };
  insertSql.set(table, texts);
  if (rows.length === INSERT_BATCH_SIZE) await executor.execute(texts.batch, NO_CELLS.concat(...rows));
  else for (const row of rows) await executor.execute(texts.one, row);
}
