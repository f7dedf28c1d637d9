import { randomUUID } from 'node:crypto';
import type { PrismaClient } from '../../generated/postgresql/client.js';
import { SettingsRepository } from '../settings/settings.repository.js';
import { DatabaseUnavailableError, toDatabaseError } from './database-error.js';
import { Database, type ReadClient, type Tx } from './database.js';
import type { Statement, StatementResult } from './postgres-batch.js';
import { type Lease, PostgresPool } from './postgres-pool.js';
import { POSTGRES_LIMITS, type PostgresLimits, statementOf } from './postgres-session.js';
import { PostgresWriter } from './postgres-writer.js';
import type { SqlValue } from './reader.js';
import { resultAt, StatementCollector } from './statement-collector.js';
import { Transaction } from './transaction.js';
import { WriteQueue } from './write-queue.js';

/**
 * PostgreSQL, for guardians that run several processes on one database. An advisory lock serialises writers, so a write
 * behaves as on SQLite and never has to be retried because of a conflict with another.
 */
export class PostgresDatabase extends Database {
  override readonly provider = 'postgresql';
  readonly #pool: PostgresPool;
  readonly #queue: WriteQueue;
  readonly #reads = new StatementCollector((statements) => this.#readEach(statements));
  #prisma: Promise<PrismaClient> | undefined;
  #closing: Promise<void> | undefined;

  constructor(
    url: string,
    private readonly limits: PostgresLimits = POSTGRES_LIMITS,
  ) {
    super();
    this.#pool = new PostgresPool(url, limits);
    const onUnknownCommit = (): void => this.#pool.suspendUntil((lease) => this.#settle(lease));
    this.#queue = new WriteQueue(async () => new PostgresWriter(await this.#pool.acquire(), limits, onUnknownCommit));
  }

  override async prisma(): Promise<ReadClient> {
    // Both clients are generated from one model file and differ only in what the engine adds to filters.
    return (await (this.#prisma ??= this.#openPrisma())) as unknown as ReadClient;
  }

  protected override async rows(sql: string, params: readonly SqlValue[]): Promise<unknown[]> {
    return (await this.#reads.add(statementOf(sql, params))).rows;
  }

  override write<T>(work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.#queue.run(work);
  }

  override freeBytes(): Promise<number> {
    return Promise.resolve(Number.POSITIVE_INFINITY);
  }

  override async scrub(): Promise<void> {
    await this.#pool.read({ text: 'VACUUM FULL node_keys' });
  }

  override close(): Promise<void> {
    return (this.#closing ??= this.#close());
  }

  /**
   * Makes the outcome of an unknown commit final, before anything is read that could acknowledge it. The lock proves that the old
   * transaction has ended, and standbys that confirm this commit have all earlier ones.
   */
  async #settle(lease: Lease): Promise<void> {
    const writer = new PostgresWriter(lease, this.limits, () => undefined);
    try {
      await writer.begin();
      // Only a commit that changes a row waits for standbys.
      await SettingsRepository.saveIn(new Transaction(writer), 'last-write-check', randomUUID());
      await writer.commit();
    } catch (error) {
      await writer.rollback();
      throw toDatabaseError(error);
    } finally {
      writer.release();
    }
  }

  /** The reads of a batch may belong to different requests, so after an error each is run again by itself. */
  #readEach(statements: readonly Statement[]): Promise<StatementResult>[] {
    const batch = this.#pool.readBatch(statements);
    return statements.map((statement, at) =>
      resultAt(batch, at).catch((error: unknown) => {
        if (statements.length === 1 || error instanceof DatabaseUnavailableError) throw error;
        return resultAt(this.#pool.readBatch([statement]), 0);
      }),
    );
  }

  async #close(): Promise<void> {
    this.#reads.flush();
    await this.#queue.idle();
    await (await this.#prisma)?.$disconnect();
    await this.#pool.end();
  }

  async #openPrisma(): Promise<PrismaClient> {
    const [{ PrismaPg }, { PrismaClient }] = await Promise.all([
      import('@prisma/adapter-pg'),
      import('../../generated/postgresql/client.js'),
    ]);
    return new PrismaClient({ adapter: new PrismaPg(this.#pool.forPrisma()) });
  }
}
