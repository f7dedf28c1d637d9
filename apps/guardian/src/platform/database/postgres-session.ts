// One PostgreSQL connection that notices when its server has gone silent (docs/adr/database.md).
import { createHash } from 'node:crypto';
import { Socket } from 'node:net';
import pg from 'pg';
import { codeOf } from '../system-fault.js';
import { SerialQueue } from '../tasks/serial-queue.js';
import { CommitUnknownError, DatabaseUnavailableError, hasClosed } from './database-error.js';
import { PostgresBatch, type Statement, type StatementResult } from './postgres-batch.js';
import type { SqlValue } from './reader.js';
import type { SqlExecutor } from './transaction.js';
import { TRANSACTION_TIMEOUT } from './write-queue.js';

/** Time limits in milliseconds. Only tests use other values than {@link POSTGRES_LIMITS}. */
export interface PostgresLimits {
  /** For opening a connection, or waiting for a free one. */
  readonly connectMs: number;
  /** After this long without a byte, another connection asks whether the server is still working on the statement. */
  readonly silenceMs: number;
  /** For one statement of a write, including its commit. A lock holder that is idle for longer has been abandoned. */
  readonly writeMs: number;
  /** For one wait of a write for a lock. Less than `silenceMs`. */
  readonly lockMs: number;
  /** How long a caller waits for the pool to recover from a failure. */
  readonly recoveryMs: number;
}

export const POSTGRES_LIMITS: PostgresLimits = Object.freeze({
  connectMs: 10_000,
  silenceMs: 5000,
  writeMs: TRANSACTION_TIMEOUT,
  lockMs: 4000,
  recoveryMs: 2000,
});

const KEEP_ALIVE_MS = 10_000;
const GOODBYE_MS = 1000;
const NAMED_STATEMENTS = 500;
const TOO_MANY_CONNECTIONS = '53300';
const INT8 = 20;
const NUMERIC = 1700;

/** Matches by text, because a pooler hides the process id. With `track_activities` off, only the wait event is known. */
const FIND_WORKING = `SELECT 1 FROM pg_stat_activity
  WHERE datname = current_database() AND usename = current_user AND pid <> pg_backend_pid()
    AND wait_event_type IS DISTINCT FROM 'Client'
    AND (state = 'disabled' OR state = 'active' AND query_start < now() - $2::interval
      AND EXISTS (SELECT 1 FROM unnest($1::text[]) AS sent WHERE starts_with(sent, query)))`;

function toSafeInteger(text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value)) throw new Error('database integer is beyond 2^53 - 1');
  return value;
}

type Parsers = { getTypeParser(oid: number, format?: string): unknown };
const builtIn: Parsers = pg.types;
const types: Parsers = {
  getTypeParser: (oid, format) =>
    (oid === INT8 || oid === NUMERIC) && format !== 'binary' ? toSafeInteger : builtIn.getTypeParser(oid, format),
};

const parserOf = (oid: number) => types.getTypeParser(oid, 'text') as (text: string) => unknown;

const translated = new Map<string, { readonly text: string; readonly name?: string }>();

/** Converts SQL with `?` placeholders to a prepared statement of the driver. */
export function statementOf(sql: string, params: readonly SqlValue[]): Statement {
  let statement = translated.get(sql);
  if (statement === undefined) {
    let count = 0;
    const text = sql.replace(/'[^']*'|\?/g, (part) => (part === '?' ? `$${String(++count)}` : part));
    if (translated.size >= NAMED_STATEMENTS) return { text, values: [...params] };
    // Behind a pooler, another process may have prepared this name. It must then mean the same statement.
    statement = { text, name: `w${createHash('sha256').update(text).digest('hex').slice(0, 32)}` };
    translated.set(sql, statement);
  }
  return { ...statement, values: [...params] };
}

/** Options of every connection. It has no server settings, because poolers reject those at start-up. */
export const clientConfigOf = (url: string, { connectMs }: PostgresLimits): pg.ClientConfig => ({
  connectionString: url,
  connectionTimeoutMillis: connectMs,
  keepAlive: true,
  keepAliveInitialDelayMillis: KEEP_ALIVE_MS,
  types,
});

export type QueryResult = pg.QueryResult<Record<string, unknown>>;

/** Runs one statement at a time on a connection, and closes the connection when a response will not come. */
export class PostgresSession implements SqlExecutor {
  readonly #statements = new SerialQueue();
  #failure: DatabaseUnavailableError | undefined;

  /** @param client - A connected client, which only this session may query. */
  constructor(
    private readonly client: pg.Client,
    private readonly url: string,
    private readonly limits: PostgresLimits,
  ) {
    client.on('error', (cause) => this.#lose(cause));
    const { stream } = client.connection;
    // The driver waits for the server to close its side, which a silent server never does.
    stream.once('finish', () => setTimeout(() => stream.destroy(), GOODBYE_MS).unref());
  }

  /** Opens a connection outside any pool. Throws the driver's error. */
  static async connect(url: string, limits: PostgresLimits): Promise<PostgresSession> {
    const client = new pg.Client(clientConfigOf(url, limits));
    await client.connect();
    return new PostgresSession(client, url, limits);
  }

  get isAlive(): boolean {
    return this.#failure === undefined;
  }

  async execute(sql: string, params: readonly SqlValue[]): Promise<number> {
    return (await this.run(statementOf(sql, params))).rowCount ?? 0;
  }

  async query(sql: string, params: readonly SqlValue[]): Promise<unknown[]> {
    return (await this.run(statementOf(sql, params))).rows;
  }

  /**
   * Runs a statement after all earlier ones have ended.
   *
   * @param maxMs - Without it, the statement may take as long as the server works on it.
   * @throws DatabaseUnavailableError if the connection is lost.
   */
  run(statement: pg.QueryConfig, maxMs = Number.POSITIVE_INFINITY): Promise<QueryResult> {
    return this.#exchange([statement.text], maxMs, () => this.client.query<Record<string, unknown>>(statement));
  }

  /** As {@link run}, for several statements in one round trip. If one fails, all do. */
  runBatch(statements: readonly Statement[], maxMs = Number.POSITIVE_INFINITY): Promise<StatementResult[]> {
    const send = (): Promise<StatementResult[]> =>
      new Promise((resolve, reject) => {
        this.client.query(
          new PostgresBatch(statements, parserOf, (error, results) => (error ? reject(error) : resolve(results))),
        );
      });
    const texts = statements.map(({ text }) => text);
    return this.#exchange(texts, maxMs, send);
  }

  /**
   * Commits, and resolves only if the server confirms it without reservation.
   *
   * @throws CommitUnknownError if the transaction may or may not be durable.
   */
  async commit(maxMs?: number): Promise<void> {
    if (!this.isAlive) throw this.#lose();
    const warnings: Error[] = [];
    const onNotice = ({ code, message }: { code?: string | undefined; message?: string | undefined }): void => {
      if (code?.startsWith('00') !== true) warnings.push(new Error(message));
    };
    this.client.on('notice', onNotice);
    let result: QueryResult;
    try {
      result = await this.run({ text: 'COMMIT' }, maxMs);
    } catch (error) {
      throw error instanceof DatabaseUnavailableError ? new CommitUnknownError(error.cause) : error;
    } finally {
      this.client.off('notice', onNotice);
    }
    // When a wait for a synchronous standby is cancelled, the server reports success and only warns.
    if (warnings.length > 0) throw new CommitUnknownError(warnings[0]);
    // The server also reports success when it rolls back a transaction in which a statement had failed.
    if (result.command !== 'COMMIT') throw new Error('transaction was rolled back, because a statement in it failed');
  }

  /** Closes the connection at once. A statement in progress fails. */
  abandon(reason: string): void {
    this.#lose(new Error(reason));
  }

  /** Closes a connection from {@link connect}. The server rolls back anything uncommitted. */
  end(): Promise<void> {
    return this.client.end();
  }

  #exchange<T>(texts: readonly string[], maxMs: number, send: () => Promise<T>): Promise<T> {
    return this.#statements.run(async () => {
      if (!this.isAlive) throw this.#lose();
      const stopWatching = this.#watch(texts, maxMs);
      try {
        return await send();
      } catch (error) {
        throw this.#failure !== undefined || hasClosed(error) ? this.#lose(error) : error;
      } finally {
        stopWatching();
      }
    });
  }

  #lose(cause?: unknown): DatabaseUnavailableError {
    this.#failure ??= new DatabaseUnavailableError(cause);
    this.client.connection.stream.destroy();
    return this.#failure;
  }

  get #bytesRead(): number {
    const { stream } = this.client.connection;
    return stream instanceof Socket ? stream.bytesRead : 0;
  }

  /** Watches a statement until the returned function is called. */
  #watch(texts: readonly string[], maxMs: number): () => void {
    const { silenceMs } = this.limits;
    const deadline = performance.now() + maxMs;
    let seen = this.#bytesRead;
    let timer: NodeJS.Timeout | undefined;
    const schedule = (next: () => void, ms: number): void => {
      if (timer !== undefined) timer = setTimeout(next, ms);
    };
    const goOn = (): void => {
      seen = this.#bytesRead;
      schedule(check, Math.max(1, Math.min(silenceMs, deadline - performance.now())));
    };
    const giveUp = (): void => {
      if (this.#bytesRead === seen) this.abandon('PostgreSQL does not respond');
      else goOn();
    };
    const check = (): void => {
      // The pause lets a response arrive that was sent meanwhile, or that a busy event loop has not read yet.
      const decide = (isWorking: boolean): void => (isWorking ? goOn() : schedule(giveUp, silenceMs / 5));
      if (this.#bytesRead !== seen) goOn();
      else if (performance.now() >= deadline) decide(false);
      else void isWorkingOn(texts, this.url, this.limits).then(decide);
    };
    timer = setTimeout(check, Math.min(silenceMs, maxMs));
    return () => {
      clearTimeout(timer);
      timer = undefined;
    };
  }
}

/** Asks on a new connection whether the server has been running one of these statements for a while. False if it cannot be reached. */
async function isWorkingOn(texts: readonly string[], url: string, { silenceMs }: PostgresLimits): Promise<boolean> {
  let client: pg.Client | undefined;
  const close = (): void => void client?.connection.stream.destroy();
  const timer = setTimeout(close, silenceMs);
  try {
    client = new pg.Client(clientConfigOf(url, POSTGRES_LIMITS));
    // The pending call reports it too.
    client.on('error', () => undefined);
    await client.connect();
    const { rows } = await client.query(FIND_WORKING, [texts, `${String(silenceMs / 2)} ms`]);
    await client.end();
    return rows.length > 0;
  } catch (error) {
    // A server without a free connection is busy, not gone.
    return codeOf(error) === TOO_MANY_CONNECTIONS;
  } finally {
    clearTimeout(timer);
    close();
  }
}
