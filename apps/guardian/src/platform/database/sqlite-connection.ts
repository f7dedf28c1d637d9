// Wraps the libsql driver and contains all workarounds for its deviations from SQLite (docs/adr/database.md).
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { types } from 'node:util';
import Sqlite from 'libsql';
import type { SqlValue } from './reader.js';

/** How long to wait for another connection's lock, in milliseconds. */
export const BUSY_TIMEOUT = 10_000;
const CACHED_STATEMENTS = 500;
/** Matches queries with at most one row. The driver takes half as long to return a row as a list of one. */
const ONE_ROW = / limit 1$/i;
const OPEN_FAILED = /: (\d+)"\)$/;
const SQLITE_CANTOPEN = 14;
/**
 * Columns that hold statements, which are nearly all text on disk. They are read as bytes, because the driver aborts the process on
 * text that is not UTF-8, and one flipped bit can cause that. The statement's signature then shows the damage.
 */
const STATEMENT_COLUMNS: ReadonlySet<string> = new Set(['attachments', 'manifest', 'policy', 'receipt', 'text']);

type SqlRow = Record<string, string | number | Buffer | null>;

type Prepared = {
  readonly statement: Sqlite.Statement;
  /** Null if the statement returns no rows. */
  readonly columns: readonly string[] | null;
  /** Text columns that are read as bytes and decoded here. */
  readonly decoded: readonly string[];
  readonly isOfOneRow: boolean;
};

/** The name under which SQLite opens a file so that the connection can neither write nor checkpoint, not even when it closes. */
export const readOnlyUri = (path: string): string => `${pathToFileURL(resolve(path)).href}?mode=ro`;

/** One connection with its prepared statements. */
export class SqliteConnection {
  readonly #raw: Sqlite.Database;
  readonly #prepared = new Map<string, Prepared>();
  #isOpen = true;

  /**
   * @param path - Created if it is missing and its folder exists.
   * @param busyTimeout - How long to wait for another connection's lock, in milliseconds.
   * @param intent - `write` requires the folder's lock: this SQLite can corrupt a file that two connections write or checkpoint.
   * @throws Error with SQLite's `code`.
   */
  constructor(path: string, busyTimeout = BUSY_TIMEOUT, intent: 'read' | 'write' = 'write') {
    // Only a writable connection can undo an interrupted transaction. A file with a rollback journal has no log to checkpoint.
    const isReadOnly = intent === 'read' && !existsSync(`${path}-journal`);
    try {
      // Absolute, because the driver treats `http:…` and `file:…` as URLs.
      this.#raw = new Sqlite(isReadOnly ? readOnlyUri(path) : resolve(path), { timeout: busyTimeout });
    } catch (cause) {
      throw openError(cause);
    }
    // On macOS a plain fsync leaves commits and checkpoints in the drive's cache. Other systems ignore this.
    this.#raw.exec('PRAGMA fullfsync = ON');
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  get isInTransaction(): boolean {
    // The driver aborts the process if this is read on a closed connection.
    return this.#isOpen && this.#raw.inTransaction;
  }

  /** Runs a script without parameters, and discards any rows. */
  run(sql: string): void {
    this.#open().exec(sql);
  }

  /** Runs one statement that returns no rows, and returns the number of changed rows. */
  execute(sql: string, params: readonly SqlValue[] = []): number {
    const { statement, columns } = this.#prepare(sql);
    // The driver would stop at the first row, and the open statement would block the commit.
    if (columns !== null) throw new Error('statement gives rows: it is a query');
    return statement.run(bind(params)).changes;
  }

  /** Runs one statement that returns rows. */
  query(sql: string, params: readonly SqlValue[] = []): SqlRow[] {
    const { statement, columns, decoded, isOfOneRow } = this.#prepare(sql);
    if (columns === null) throw new Error('statement gives no rows');
    if (isOfOneRow) {
      const row = statement.get(bind(params));
      return row === undefined ? [] : [rowOf(columns, decoded, row)];
    }
    const rows: unknown[] = statement.all(bind(params));
    return rows.map((row) => rowOf(columns, decoded, row));
  }

  pragma(name: string): unknown {
    return Object.values(this.query(`PRAGMA ${name}`)[0] ?? {})[0];
  }

  /**
   * The driver keeps the file open until its statements are garbage-collected, so callers must not rely on side effects
   * of closing, such as a checkpoint.
   */
  close(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#prepared.clear();
    this.#raw.close();
  }

  #open(): Sqlite.Database {
    // Statements of a closed connection still work in this driver.
    if (!this.#isOpen) throw new Error('database is closed');
    return this.#raw;
  }

  #prepare(sql: string): Prepared {
    const raw = this.#open();
    let prepared = this.#prepared.get(sql);
    if (prepared === undefined) {
      const plain = raw.prepare(sql);
      const described = plain.reader ? plain.columns() : null;
      const columns = described?.map(({ name }) => name) ?? null;
      const decoded = (/^select /i.test(sql) ? (described ?? []) : [])
        .filter(({ name, type }) => type === 'TEXT' && STATEMENT_COLUMNS.has(name))
        .map(({ name }) => name);
      const statement = decoded.length === 0 ? plain : raw.prepare(asBytes(sql, columns ?? [], decoded));
      // Rows as arrays, because the driver returns blobs in a different form in objects.
      if (columns !== null) statement.raw();
      prepared = { statement, columns, decoded, isOfOneRow: ONE_ROW.test(sql) };
      if (this.#prepared.size < CACHED_STATEMENTS) this.#prepared.set(sql, prepared);
    }
    return prepared;
  }
}

/** The driver aborts the process on a value of an unknown type, and truncates text at the first NUL. */
function bind(params: readonly SqlValue[]): (string | number | bigint | Uint8Array | null)[] {
  return params.map((value) => {
    if (value === null || types.isUint8Array(value)) return value;
    switch (typeof value) {
      case 'string':
        if (value.includes('\0')) throw new TypeError('a text in the database must not contain U+0000');
        return value;
      case 'number':
        // Numbers would be bound as reals, which divide and print differently.
        return Number.isSafeInteger(value) ? BigInt(value) : value;
      default:
        throw new TypeError(`a value in the database must not be of type ${typeof value}`);
    }
  });
}

/** SQLite keeps the order of a subquery when the outer query neither joins, sorts nor aggregates. */
function asBytes(sql: string, columns: readonly string[], decoded: readonly string[]): string {
  const selected = columns.map((name) => (decoded.includes(name) ? `CAST("${name}" AS BLOB)` : `"${name}"`));
  return `SELECT ${selected.join(', ')} FROM (${sql})`;
}

function rowOf(columns: readonly string[], decoded: readonly string[], values: unknown): SqlRow {
  if (!Array.isArray(values)) throw new Error('driver gave no row');
  const row: SqlRow = {};
  columns.forEach((column, at) => {
    row[column] = cellOf(values[at]);
  });
  for (const column of decoded) {
    const bytes = row[column];
    // Without NUL, so that the text can be written again.
    if (Buffer.isBuffer(bytes)) row[column] = bytes.toString('utf8').replaceAll('\0', '\uFFFD');
  }
  return row;
}

function cellOf(value: unknown): SqlRow[string] {
  if (value === null || typeof value === 'string' || typeof value === 'number') return value;
  if (Buffer.isBuffer(value)) return value;
  throw new Error('driver gave a value of no known kind');
}

/** The driver reports SQLite's code for a failed open only at the end of its message. */
function openError(cause: unknown): Error {
  const text = cause instanceof Error ? cause.message : '';
  const raw = Number(OPEN_FAILED.exec(text)?.[1] ?? SQLITE_CANTOPEN);
  const code = raw === SQLITE_CANTOPEN ? 'SQLITE_CANTOPEN' : `SQLITE_${String(raw)}`;
  return Object.assign(new Error('unable to open database file', { cause }), { code });
}
