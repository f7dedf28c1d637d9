import type pg from 'pg';
import { codeOf } from '../system-fault.js';
import { CommitUnknownError, DatabaseUnavailableError } from './database-error.js';
import type { Lease } from './postgres-pool.js';
import { type PostgresLimits, type QueryResult, statementOf } from './postgres-session.js';
import type { SqlValue } from './reader.js';
import { resultAt, StatementCollector } from './statement-collector.js';
import type { WriteConnection } from './write-queue.js';

/** Advisory lock that a guardian's single writer holds during a transaction. Migrations use a different one. */
const WRITER_LOCK = 0x77_6b_01;
const LOCK_NOT_AVAILABLE = '55P03';
const READ_ONLY = '25006';

/** The settings are per transaction, because poolers reject start-up options and share sessions between clients. */
const beginOf = ({ writeMs, lockMs, silenceMs }: PostgresLimits): string =>
  [
    // Whatever the server's default is: a statement after the lock must see all that its previous holder committed.
    'BEGIN ISOLATION LEVEL READ COMMITTED',
    `SET LOCAL idle_in_transaction_session_timeout = ${String(writeMs + silenceMs)}`,
    `SET LOCAL lock_timeout = ${String(lockMs)}`,
    // A role's default could hide the warning that a commit was not replicated.
    'SET LOCAL client_min_messages = warning',
    `SELECT pg_advisory_xact_lock(${String(WRITER_LOCK)})`,
  ].join('; ');

/**
 * Ends a session that holds the writers' lock and has waited for its client for longer than any write may take. The server's own
 * time-out misses a session that was cut off in the middle of a statement. A commit that waits for a standby is left alone.
 */
const END_ABANDONED = `SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)
  WHERE locktype = 'advisory' AND classid = 0 AND objid = ${String(WRITER_LOCK)} AND granted
    AND datname = current_database() AND usename = current_user
    AND wait_event_type = 'Client' AND state_change < now() - $1::interval`;

/** One write transaction on a borrowed connection. */
export class PostgresWriter implements WriteConnection {
  readonly #statements = new StatementCollector((statements) => {
    const batch = this.#watch(this.lease.session.runBatch(statements, this.limits.writeMs));
    return statements.map((_, at) => resultAt(batch, at));
  });
  /** The savepoint of the current write. */
  #savepoint = 0;

  /** @param onUnknownCommit - Called before `commit` rejects, if the transaction may have been committed. */
  constructor(
    private readonly lease: Lease,
    private readonly limits: PostgresLimits,
    private readonly onUnknownCommit: () => void,
  ) {}

  async execute(sql: string, params: readonly SqlValue[]): Promise<number> {
    return (await this.#statements.add(statementOf(sql, params))).rowCount;
  }

  async query(sql: string, params: readonly SqlValue[]): Promise<unknown[]> {
    return (await this.#statements.add(statementOf(sql, params))).rows;
  }

  async begin(): Promise<void> {
    const { writeMs, lockMs } = this.limits;
    for (let waited = 0; ; waited += lockMs) {
      try {
        await this.#run({ text: beginOf(this.limits) });
        return;
      } catch (error) {
        if (!this.isAlive() || !(error instanceof DatabaseUnavailableError) || waited > writeMs + lockMs) throw error;
      }
      await this.#run({ text: 'ROLLBACK' });
      await this.#run({ text: END_ABANDONED, values: [`${String(writeMs)} ms`] });
    }
  }

  /**
   * Does not wait, so that the savepoint is sent with the write's first statement. A failure is not lost: it aborts the transaction,
   * and each savepoint has its own name, so the rollback to a missing one fails instead of undoing an earlier write.
   */
  nextSavepoint(isFirst: boolean): Promise<void> {
    const release = isFirst ? [] : [`RELEASE unit_${String(this.#savepoint)}`];
    for (const text of [...release, `SAVEPOINT unit_${String(++this.#savepoint)}`])
      this.#statements.add({ text, values: [] }).catch(() => undefined);
    return Promise.resolve();
  }

  async rollbackToSavepoint(): Promise<void> {
    await this.#run({ text: `ROLLBACK TO unit_${String(this.#savepoint)}` });
  }

  async commit(): Promise<void> {
    this.#statements.flush();
    try {
      await this.lease.session.commit(this.limits.writeMs);
    } catch (error) {
      if (error instanceof CommitUnknownError) this.onUnknownCommit();
      throw error;
    }
  }

  async rollback(): Promise<void> {
    await this.#run({ text: 'ROLLBACK' }).catch(() => this.lease.session.abandon('rollback failed'));
  }

  isInTransaction(): boolean {
    return this.isAlive();
  }

  isAlive(): boolean {
    return this.lease.session.isAlive;
  }

  release(): void {
    this.lease.release();
  }

  #run(statement: pg.QueryConfig): Promise<QueryResult> {
    this.#statements.flush();
    return this.#watch(this.lease.session.run(statement, this.limits.writeMs));
  }

  async #watch<T>(running: Promise<T>): Promise<T> {
    try {
      return await running;
    } catch (error) {
      // After a switchover the address may lead to the new primary, but only for new connections.
      if (codeOf(error) === READ_ONLY) this.lease.session.abandon('the server is read-only');
      throw codeOf(error) === LOCK_NOT_AVAILABLE ? new DatabaseUnavailableError(error) : error;
    }
  }
}
