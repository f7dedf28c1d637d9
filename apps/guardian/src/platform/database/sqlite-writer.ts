import type { SqlValue } from './reader.js';
import { SqliteConnection } from './sqlite-connection.js';
import { isErasure, truncateLog } from './sqlite-erasure.js';
import type { WriteConnection } from './write-queue.js';

const PRAGMAS = [
  ['journal_mode', 'wal'],
  ['synchronous', 2],
  ['foreign_keys', 1],
  ['journal_size_limit', 67_108_864],
  ['cache_size', -8000],
  // Overwrites deleted content with zeros, so that erased keys are really gone.
  ['secure_delete', 1],
] as const;

/** Pause before a truncation that failed is tried again. */
const RETRY_MS = 1000;
/** How long after any other write the log is truncated. This covers replaced values, such as a changed password's hash. */
export const TRUNCATE_WITHIN_MS = 60_000;

/** The only connection that writes or checkpoints the file of a running node (docs/adr/database.md). */
export class SqliteWriter implements WriteConnection {
  readonly #connection: SqliteConnection;
  #hasErased = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(path: string) {
    this.#connection = new SqliteConnection(path);
    for (const [name, wanted] of PRAGMAS) {
      this.#connection.run(`PRAGMA ${name} = ${String(wanted)}`);
      const found = this.#connection.pragma(name);
      if (found !== wanted) throw new Error(`sqlite pragma ${name} must be ${String(wanted)}, got ${String(found)}`);
    }
    // The last run may have crashed between an erasure and its truncation.
    this.emptyLog();
  }

  execute(sql: string, params: readonly SqlValue[]): Promise<number> {
    const changed = this.#connection.execute(sql, params);
    this.#hasErased ||= changed > 0 && isErasure(sql, params);
    return Promise.resolve(changed);
  }

  query(sql: string, params: readonly SqlValue[]): Promise<unknown[]> {
    const rows = this.#connection.query(sql, params);
    this.#hasErased ||= rows.length > 0 && isErasure(sql, params);
    return Promise.resolve(rows);
  }

  begin(): Promise<void> {
    this.#connection.run('BEGIN IMMEDIATE');
    this.#hasErased = false;
    return Promise.resolve();
  }

  nextSavepoint(isFirst: boolean): Promise<void> {
    if (!isFirst) this.#connection.run('RELEASE unit');
    this.#connection.run('SAVEPOINT unit');
    return Promise.resolve();
  }

  rollbackToSavepoint(): Promise<void> {
    this.#connection.run('ROLLBACK TO unit');
    return Promise.resolve();
  }

  commit(): Promise<void> {
    this.#connection.run('COMMIT');
    if (this.#hasErased) this.emptyLog();
    else this.#timer ??= this.#emptyLogIn(TRUNCATE_WITHIN_MS);
    return Promise.resolve();
  }

  rollback(): Promise<void> {
    if (this.#connection.isInTransaction) this.#connection.run('ROLLBACK');
    return Promise.resolve();
  }

  isInTransaction(): boolean {
    return this.#connection.isInTransaction;
  }

  isAlive(): boolean {
    return this.#connection.isOpen;
  }

  release(): void {
    // The one writer stays open as long as the node runs.
  }

  /** Truncates the write-ahead log. If that is not possible now, returns the obstacle and keeps trying. */
  emptyLog(): Error | null {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const isWriting = this.#connection.isInTransaction;
    const obstacle = isWriting ? new Error('database is being written') : truncateLog(this.#connection);
    // Under load a transaction is open most of the time, so its commit takes over.
    if (isWriting) this.#hasErased = true;
    if (obstacle !== null) this.#timer = this.#emptyLogIn(RETRY_MS);
    return obstacle;
  }

  close(): void {
    clearTimeout(this.#timer);
    // Afterwards the database file can be copied on its own. After a failure, the next start replays and truncates the log.
    truncateLog(this.#connection);
    this.#connection.close();
  }

  #emptyLogIn(ms: number): NodeJS.Timeout {
    return setTimeout(() => this.emptyLog(), ms).unref();
  }
}
