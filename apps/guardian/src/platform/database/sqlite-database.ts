import { statfs } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { PrismaClient } from '../../generated/sqlite/client.js';
import type { SqlValue } from './reader.js';
import { Database, type Tx } from './database.js';
import { removeSnapshots } from './migration-snapshot.js';
import { BUSY_TIMEOUT, SqliteConnection } from './sqlite-connection.js';
import { SqliteWriter } from './sqlite-writer.js';
import { WriteQueue } from './write-queue.js';

const SCRUB_POLL_MS = 100;

/**
 * The default engine: one file with one writing connection. Prisma's client has a separate read-only connection,
 * because its SQLite adapter would run unrelated statements inside any open transaction.
 */
export class SqliteDatabase extends Database {
  override readonly provider = 'sqlite';
  readonly #writer: SqliteWriter | null;
  readonly #reader: SqliteConnection;
  readonly #queue: WriteQueue;
  #prisma: Promise<PrismaClient> | undefined;
  #closing: Promise<void> | undefined;

  /**
   * @param path - An existing, migrated database file.
   * @param intent - `write` requires the folder's lock. With `read`, every write fails.
   */
  constructor(
    private readonly path: string,
    intent: 'read' | 'write' = 'write',
  ) {
    super();
    this.#writer = intent === 'write' ? new SqliteWriter(path) : null;
    this.#reader = new SqliteConnection(path, BUSY_TIMEOUT, 'read');
    this.#reader.run('PRAGMA query_only = ON');
    this.#queue = new WriteQueue(async () => Promise.resolve(this.#getWriter()));
  }

  override prisma(): Promise<PrismaClient> {
    return (this.#prisma ??= this.#openPrisma());
  }

  protected override async rows(sql: string, params: readonly SqlValue[]): Promise<unknown[]> {
    return Promise.resolve(this.#reader.query(sql, params));
  }

  override write<T>(work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.#queue.run(work);
  }

  override writeBulk<T>(work: (tx: Tx) => Promise<T>): Promise<T> {
    return this.#queue.run(work, true);
  }

  override async freeBytes(): Promise<number> {
    const { bavail, bsize } = await statfs(dirname(this.path));
    return bavail * bsize;
  }

  override async scrub(): Promise<void> {
    await removeSnapshots(this.path);
    const deadline = performance.now() + BUSY_TIMEOUT;
    for (;;) {
      const obstacle = await this.#emptyLog();
      if (obstacle === null) return;
      if (performance.now() >= deadline) throw obstacle;
      await sleep(SCRUB_POLL_MS);
    }
  }

  override close(): Promise<void> {
    return (this.#closing ??= this.#close());
  }

  async #close(): Promise<void> {
    await this.#queue.idle();
    await (await this.#prisma)?.$disconnect();
    this.#reader.close();
    this.#writer?.close();
  }

  /** Truncates the log between two transactions. */
  #emptyLog(): Promise<Error | null> {
    return new Promise((resolve, reject) => {
      this.write((tx) => {
        tx.afterCommit(() => resolve(this.#getWriter().emptyLog()));
        return Promise.resolve();
      }).catch(reject);
    });
  }

  #getWriter(): SqliteWriter {
    if (this.#writer === null) throw new Error('database was opened for reading');
    return this.#writer;
  }

  async #openPrisma(): Promise<PrismaClient> {
    const [{ ReadOnlySqliteAdapter }, { PrismaClient }] = await Promise.all([
      import('./sqlite-prisma-adapter.js'),
      import('../../generated/sqlite/client.js'),
    ]);
    return new PrismaClient({ adapter: new ReadOnlySqliteAdapter(this.path) });
  }
}
