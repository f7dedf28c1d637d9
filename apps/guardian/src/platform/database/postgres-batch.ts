// Sends several statements to PostgreSQL in one round trip (docs/adr/database.md).
import type pg from 'pg';
import type { SqlValue } from './reader.js';

/** One statement, with `$n` placeholders. With a name, it is prepared once on each connection. */
export interface Statement {
  readonly text: string;
  readonly name?: string;
  readonly values: SqlValue[];
}

export interface StatementResult {
  readonly rows: Record<string, unknown>[];
  readonly rowCount: number;
}

type Column = { readonly name: string; readonly parse: (text: string) => unknown };
type Callback = (error: Error | null, results: StatementResult[]) => void;

/** The driver keeps its own record of the statements that it prepares, so batches need other names. */
const NAME_PREFIX = 'batch_';
const preparedOn = new WeakMap<pg.Connection, Set<string>>();

function encode(value: SqlValue): Buffer | string | null {
  if (value instanceof Uint8Array) return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  return typeof value === 'number' ? String(value) : value;
}

/**
 * One query of the driver, in the form that `pg-cursor` also uses, which runs statements in order and ends with a single Sync message.
 * After an error the server skips the remaining statements, and the whole batch fails. The driver calls the `handle…` methods.
 */
export class PostgresBatch implements pg.Submittable {
  readonly #results: StatementResult[] = [];
  readonly #preparing = new Set<string>();
  #columns: readonly Column[] = [];
  #rows: Record<string, unknown>[] = [];
  #unreadable: Error | null = null;

  /** @param callback - The driver wraps it if the connection string sets `query_timeout`. */
  constructor(
    private readonly statements: readonly Statement[],
    private readonly parserOf: (type: number) => Column['parse'],
    public callback: Callback,
  ) {}

  submit(connection: pg.Connection): void {
    const prepared = preparedOn.get(connection);
    connection.stream.cork();
    try {
      for (const { text, name: given, values } of this.statements) {
        const name = given === undefined ? '' : NAME_PREFIX + given;
        if (name === '') connection.parse({ name, text, types: [] }, true);
        else if (prepared?.has(name) !== true && !this.#preparing.has(name)) this.#prepare(connection, name, text);
        connection.bind({ statement: name, values: values.map(encode) }, true);
        connection.describe({ type: 'P' }, true);
        connection.execute({}, true);
      }
      connection.sync();
    } finally {
      connection.stream.uncork();
    }
  }

  handleRowDescription({ fields }: { readonly fields: readonly pg.FieldDef[] }): void {
    this.#columns = fields.map(({ name, dataTypeID }) => ({ name, parse: this.parserOf(dataTypeID) }));
  }

  handleDataRow({ fields }: { readonly fields: readonly (string | null)[] }): void {
    const row: Record<string, unknown> = {};
    try {
      this.#columns.forEach(({ name, parse }, at) => {
        const text = fields[at] ?? null;
        row[name] = text === null ? null : parse(text);
      });
    } catch (error) {
      // Thrown from here, it would be an uncaught exception in the socket's listener.
      this.#unreadable ??= error instanceof Error ? error : new Error(String(error));
    }
    this.#rows.push(row);
  }

  /** The tag ends with the number of rows, as in `INSERT 0 1`, if the command has one. */
  handleCommandComplete({ text }: { readonly text: string }): void {
    this.#results.push({ rows: this.#rows, rowCount: Number(/ (\d+)$/.exec(text)?.[1] ?? 0) });
    this.#rows = [];
  }

  handleEmptyQuery(): void {
    this.handleCommandComplete({ text: '' });
  }

  handleError(error: Error): void {
    this.callback(error, []);
  }

  handleReadyForQuery(connection: pg.Connection): void {
    const prepared = preparedOn.get(connection) ?? new Set();
    for (const name of this.#preparing) prepared.add(name);
    preparedOn.set(connection, prepared);
    this.callback(this.#unreadable, this.#results);
  }

  #prepare(connection: pg.Connection, name: string, text: string): void {
    // A batch that failed may have prepared it. Closing a statement that does not exist is no error.
    connection.close({ type: 'S', name }, true);
    connection.parse({ name, text, types: [] }, true);
    this.#preparing.add(name);
  }
}
