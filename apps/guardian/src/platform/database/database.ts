import type { Compilable } from 'kysely';
import type { PrismaClient } from '../../generated/sqlite/client.js';
import { Reader, type Reads, type SqlValue } from './reader.js';
import { assertRows, type RowOf, type Shape } from './shape.js';
import { type Row, type ShapeWithin, type TableName, TABLES } from './tables.js';

export type DatabaseProvider = 'sqlite' | 'postgresql';

export type DatabaseLocation =
  | { readonly provider: 'sqlite'; readonly path: string }
  | { readonly provider: 'postgresql'; readonly url: string };

/**
 * One write's transaction; its reads see its own changes. SQL must run on both engines. A failed statement ends the
 * write, because PostgreSQL aborts the transaction: use `ON CONFLICT` instead of catching the error.
 */
export interface Tx extends Reads {
  /** Runs an insert, update or delete without `RETURNING`. Returns the number of changed rows, which a compare-and-set must check. */
  run(query: Compilable): Promise<number>;
  /** As {@link run}, for raw SQL with one parameter for each `?`. Repositories do not use it. */
  execute(sql: string, params?: readonly SqlValue[]): Promise<number>;
  /** Runs after the commit, in order, before `write` resolves; never if the write fails. It must not throw. */
  afterCommit(action: () => void): void;
}

/** Prisma's client without transactions and raw writes. Use it only to read. */
export type ReadClient = Omit<
  PrismaClient,
  '$transaction' | '$executeRaw' | '$executeRawUnsafe' | '$connect' | '$disconnect'
>;

export type Ask = (prisma: ReadClient) => Promise<readonly object[]>;

/** Converts a Prisma record to the form that SQL returns: the database's column names, and numbers instead of bigints. */
const toRow = (record: object): object =>
  Object.fromEntries(
    Object.entries(record).map(([field, value]: [string, unknown]) => [
      field.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
      typeof value === 'bigint' ? Number(value) : value,
    ]),
  );

/**
 * A guardian's database. All writes go through one queue and, across processes, one lock. A write therefore never sees
 * another's partial work, and reading and then writing in one transaction is safe on both engines.
 */
export abstract class Database extends Reader {
  abstract readonly provider: DatabaseProvider;

  /**
   * Reads committed rows through Prisma's client. The client is loaded on first use and then keeps its memory, so the
   * paths that docs/adr/database.md lists must not call this.
   *
   * @param ask - Finds records of the table, with at least the columns of the shape.
   * @param shape - The columns to check; by default all of the table.
   */
  read<T extends TableName>(table: T, ask: Ask): Promise<Row<T>[]>;
  read<T extends TableName, S extends Shape & ShapeWithin<T>>(table: T, ask: Ask, shape: S): Promise<RowOf<S>[]>;
  async read(table: TableName, ask: Ask, shape: Shape = TABLES[table].columns): Promise<unknown[]> {
    const rows: unknown[] = (await ask(await this.prisma())).map(toRow);
    assertRows(shape, rows);
    return rows;
  }

  /** Prisma's client, for aggregates; see {@link Database.read}. */
  abstract prisma(): Promise<ReadClient>;

  /**
   * Runs a function atomically and durably: when the promise resolves, all its changes are on disk.
   *
   * @param work - May run more than once. It blocks all other writes, so it must await only its `Tx` and must not call
   *   `write`.
   * @throws ProblemError `DISK_FULL`; nothing is changed then.
   * @throws DatabaseUnavailableError; the changes may have been committed, and `afterCommit` actions do not run (docs/adr/database.md).
   */
  abstract write<T>(work: (tx: Tx) => Promise<T>): Promise<T>;

  /**
   * As {@link write}, for changes to whole tables. SQLite does not group it with other writes, because a savepoint
   * keeps a copy of every changed page in memory.
   */
  writeBulk<T>(work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.write(work);
  }

  /** Free bytes on the database's disk; infinity for PostgreSQL, where the node cannot know. */
  abstract freeBytes(): Promise<number>;

  /**
   * Resolves once deleted keys are gone from all database files, and deletes migration snapshots. PostgreSQL's write-ahead
   * log and backups are its operator's responsibility.
   */
  abstract scrub(): Promise<void>;

  /** Closes all connections after the pending writes. */
  abstract close(): Promise<void>;
}
