import pg from 'pg';
import { DatabaseUnavailableError } from './database-error.js';
import type { Statement, StatementResult } from './postgres-batch.js';
import { clientConfigOf, type PostgresLimits, PostgresSession, type QueryResult } from './postgres-session.js';

const CONNECTIONS = 8;
/** Also bounds how long after a failover a silent connection can be picked up. */
const IDLE_MS = 10_000;

/** A session that is borrowed from the pool. */
export interface Lease {
  readonly session: PostgresSession;
  /** Whether the connection was used before. The server may have closed it since. */
  readonly isReused: boolean;
  release(): void;
}

/**
 * The connections of a process. After a failure to connect or an unknown commit, one attempt to recover runs at a time, and callers
 * wait for it only briefly, so that requests do not pile up during an outage.
 */
export class PostgresPool {
  readonly #pool: pg.Pool;
  readonly #sessions = new WeakMap<pg.PoolClient, PostgresSession>();
  readonly #idle = new Set<pg.PoolClient>();
  #isUnreachable = false;
  #confirm: ((lease: Lease) => Promise<void>) | undefined;
  #recovery: Promise<void> | undefined;

  constructor(
    private readonly url: string,
    private readonly limits: PostgresLimits,
  ) {
    this.#pool = new pg.Pool({
      ...clientConfigOf(url, limits),
      max: CONNECTIONS,
      idleTimeoutMillis: IDLE_MS,
      application_name: 'wardkeep-guardian',
    });
    // An idle connection that the server closes is replaced at the next use.
    this.#pool.on('error', () => undefined);
    this.#pool.on('remove', (client) => this.#idle.delete(client));
  }

  /** The driver's pool for Prisma's adapter, which only calls `query`. */
  forPrisma(): pg.Pool {
    return Object.assign(this.#pool, { query: (statement: pg.QueryConfig) => this.read(statement) });
  }

  /** @throws DatabaseUnavailableError */
  async acquire(): Promise<Lease> {
    if (this.#isUnreachable || this.#confirm !== undefined) await this.#awaitRecovery();
    return this.#connect();
  }

  /** Runs a statement that is safe to repeat. If a reused connection turns out to be lost, a new one is tried. */
  read(statement: pg.QueryConfig): Promise<QueryResult> {
    return this.#repeat((session) => session.run(statement));
  }

  /** As {@link read}, for several statements in one round trip. */
  readBatch(statements: readonly Statement[]): Promise<StatementResult[]> {
    return this.#repeat((session) => session.runBatch(statements));
  }

  async #repeat<T>(run: (session: PostgresSession) => Promise<T>): Promise<T> {
    for (let lost = 0; ; lost++) {
      const lease = await this.acquire();
      try {
        return await run(lease.session);
      } catch (error) {
        if (lease.session.isAlive || !lease.isReused || lost === CONNECTIONS) throw error;
      } finally {
        lease.release();
      }
    }
  }

  /** Lends no connection until `confirm` has succeeded. `confirm` releases its lease. */
  suspendUntil(confirm: (lease: Lease) => Promise<void>): void {
    this.#confirm = confirm;
  }

  end(): Promise<void> {
    return this.#pool.end();
  }

  async #connect(): Promise<Lease> {
    for (;;) {
      const client = await this.#pool.connect().catch((cause: unknown) => {
        if (this.#pool.ending) throw cause;
        this.#isUnreachable = true;
        throw new DatabaseUnavailableError(cause);
      });
      this.#idle.delete(client);
      const known = this.#sessions.get(client);
      const session = known ?? new PostgresSession(client, this.url, this.limits);
      this.#sessions.set(client, session);
      if (session.isAlive) return { session, isReused: known !== undefined, release: () => this.#release(client) };
      client.release(true);
    }
  }

  #release(client: pg.PoolClient): void {
    const isAlive = this.#sessions.get(client)?.isAlive === true;
    if (isAlive) this.#idle.add(client);
    // The idle connections lead to the same server, and each would take seconds to prove silent.
    else for (const idle of this.#idle) this.#sessions.get(idle)?.abandon('another connection to the server was lost');
    client.release(!isAlive);
  }

  #awaitRecovery(): Promise<void> {
    const recovery = (this.#recovery ??= this.#recover().finally(() => (this.#recovery = undefined)));
    return new Promise((resolve, reject) => {
      const late = (): void => reject(new DatabaseUnavailableError(new Error('still waiting for PostgreSQL')));
      const timer = setTimeout(late, this.limits.recoveryMs);
      void recovery.then(resolve, reject).finally(() => clearTimeout(timer));
    });
  }

  async #recover(): Promise<void> {
    const lease = await this.#connect();
    this.#isUnreachable = false;
    if (this.#confirm === undefined) {
      lease.release();
      return;
    }
    await this.#confirm(lease);
    this.#confirm = undefined;
  }
}
