// Kysely builds and compiles queries here, but has no connection: `Reads` and `Tx` run them, so that every write goes through the
// write queue and every row is checked.
import {
  type BinaryOperationNode,
  type Compilable,
  type CompiledQuery,
  DummyDriver,
  Kysely,
  PrimitiveValueListNode,
  type SelectQueryBuilder,
  sql,
  SqliteAdapter,
  SqliteIntrospector,
  SqliteQueryCompiler,
} from 'kysely';
import { lruCache } from '@wardkeep/crypto/internal';
import type { RowOf, Shape } from './shape.js';
import { type Row, type ShapeWithin, type TableName, TABLES, type Tables, type NewRow } from './tables.js';

/** Argument structures for which one precompiled query keeps its SQL. */
const MAX_VARIANTS = 64;
/** Calls with more values are compiled each time: their structures seldom recur, and would take much memory. */
const MAX_VALUES = 128;

/** Emits SQL with `?` placeholders that both engines accept. */
class PortableCompiler extends SqliteQueryCompiler {
  /**
   * Pads the list of an `IN` to a power of two with its last value, so that few distinct statements have to be prepared. An empty
   * list, which PostgreSQL rejects, becomes `(null)`. That matches no row, also with `NOT IN`.
   */
  protected override visitBinaryOperation(node: BinaryOperationNode): void {
    if (!PrimitiveValueListNode.is(node.rightOperand)) {
      super.visitBinaryOperation(node);
      return;
    }
    const { values } = node.rightOperand;
    const length = 2 ** Math.ceil(Math.log2(Math.max(values.length, 1)));
    const padded =
      values.length === 0 ? [null] : Array.from({ length }, (_, at) => values[Math.min(at, values.length - 1)]);
    super.visitBinaryOperation({ ...node, rightOperand: PrimitiveValueListNode.create(padded) });
  }
}

/** Builds queries. Pass them to `Reads` or `Tx`: their own `execute` throws. */
export const kysely = new Kysely<Tables>({
  dialect: {
    createAdapter: () => new SqliteAdapter(),
    createDriver: () => Object.assign(new DummyDriver(), { acquireConnection: noConnection }),
    createIntrospector: (db) => new SqliteIntrospector(db),
    createQueryCompiler: () => new PortableCompiler(),
  },
});

function noConnection(): Promise<never> {
  return Promise.reject(new Error('a query must be run by a database or a transaction'));
}

/** The column names of a shape, for `select` and `returning`. */
export const columnsOf = <S extends Shape>(shape: S): (keyof S & string)[] => Object.keys(shape);

/**
 * Selects the columns of a shape, by default all columns of the table. They are named instead of `*`, so that a prepared statement
 * survives a migration that adds a column.
 */
export function selectRows<T extends TableName>(table: T): SelectQueryBuilder<Tables, T, Row<T>>;
export function selectRows<T extends TableName, S extends Shape & ShapeWithin<T>>(
  table: T,
  shape: S,
): SelectQueryBuilder<Tables, T, RowOf<S>>;
export function selectRows(table: TableName, shape: Shape = TABLES[table].columns): Compilable {
  return kysely.selectFrom(table).select(columnsOf(shape).map((column) => kysely.dynamic.ref(column)));
}

/** Selects the number of rows as `n`, for `Reads.scalar`. */
export function countRows<T extends TableName>(table: T): SelectQueryBuilder<Tables, T, { n: unknown }>;
export function countRows(table: TableName): Compilable {
  return kysely.selectFrom(table).select(kysely.fn.countAll().as('n'));
}

/** Inserts a row unless it conflicts with a stored one. `Tx.run` returns 1 if it was inserted. */
export function insertIfAbsent<T extends TableName>(table: T, row: NewRow<T>): Compilable;
export function insertIfAbsent(table: TableName, row: NewRow<TableName>): Compilable {
  const query = kysely.insertInto(table).values(row);
  return query.onConflict((oc) => oc.doNothing());
}

/** Inserts a row. If its primary key is taken, overwrites the stored row's other columns that `row` names. */
export function upsert<T extends TableName>(table: T, row: NewRow<T>): Compilable;
export function upsert(table: TableName, row: NewRow<TableName>): Compilable {
  const key: readonly string[] = TABLES[table].key;
  const others = Object.keys(row).filter((column) => !key.includes(column));
  const changes = Object.fromEntries(others.map((column) => [column, sql.ref(`excluded.${column}`)]));
  const query = kysely.insertInto(table).values(row);
  return query.onConflict((oc) => oc.columns(TABLES[table].key).doUpdateSet(changes));
}

/** Stands for an argument of a precompiled query. */
class Placeholder {
  constructor(readonly position: number) {}

  [Symbol.toPrimitive](): never {
    throw new TypeError('a precompiled query must not compute with its arguments');
  }
}

const isBindable = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'number' || value instanceof Uint8Array;

/** Appends the bindable values of an argument to `values`, and returns a description of the rest of it. */
function flatten(argument: unknown, values: unknown[]): string {
  if (isBindable(argument)) {
    values.push(argument);
    return '?';
  }
  if (typeof argument !== 'object' || argument === null) return `:${String(argument)},`;
  let structure = '(';
  if (Array.isArray(argument)) for (const each of argument) structure += flatten(each, values);
  else for (const key of Object.keys(argument)) structure += key + flatten(Reflect.get(argument, key), values);
  return `${structure})`;
}

/** Copies an argument with placeholders for its bindable values, numbered in the order of {@link flatten}. */
function withPlaceholders<T>(argument: T, next: () => Placeholder): T;
function withPlaceholders(argument: unknown, next: () => Placeholder): unknown {
  if (isBindable(argument)) return next();
  if (typeof argument !== 'object' || argument === null) return argument;
  if (Array.isArray(argument)) return argument.map((each: unknown) => withPlaceholders(each, next));
  return Object.fromEntries(
    Object.entries(argument).map(([key, each]) => [key, withPlaceholders<unknown>(each, next)]),
  );
}

/**
 * Compiles a query once instead of on every call. For the hot paths that docs/adr/database.md lists.
 *
 * @param build - Runs once for each structure of the arguments (keys, list lengths, nulls and booleans), and receives placeholders
 * for all strings, numbers and bytes. It may only pass those on to Kysely as values, and must not read any other variable state.
 */
export function precompile<A extends unknown[], O>(
  build: (...args: A) => Compilable<O>,
): (...args: A) => Compilable<O> {
  const variants = lruCache<string, CompiledQuery<O>>(MAX_VARIANTS);
  return (...args) => {
    const values: unknown[] = [];
    const structure = flatten(args, values);
    if (values.length > MAX_VALUES) return build(...args);
    let variant = variants.get(structure);
    if (variant === undefined) {
      let position = 0;
      variant = build(...withPlaceholders(args, () => new Placeholder(position++))).compile();
      variants.set(structure, variant);
    }
    const { query, queryId, sql: text } = variant;
    const parameters = variant.parameters.map((each) => (each instanceof Placeholder ? values[each.position] : each));
    return { compile: () => ({ query, queryId, sql: text, parameters }) };
  };
}
