import type { Tx } from './database.js';
import { DatabaseUnavailableError, isRetryable, toDatabaseError } from './database-error.js';
import { isStorageFault } from './storage-fault.js';
import { type SqlExecutor, Transaction } from './transaction.js';

/** A connection that can hold one transaction. */
export interface WriteConnection extends SqlExecutor {
  /** Opens a transaction and excludes every other writer of this database. */
  begin(): Promise<void>;
  /** Releases the previous write's savepoint, if any, and starts a new one. */
  nextSavepoint(isFirst: boolean): Promise<void>;
  rollbackToSavepoint(): Promise<void>;
  commit(): Promise<void>;
  /** Never throws. */
  rollback(): Promise<void>;
  /** Some errors, such as a full disk, abort the whole transaction. */
  isInTransaction(): boolean;
  /** Whether the connection can be used again. */
  isAlive(): boolean;
  /** Returns the connection to its pool, which discards a `broken` one. */
  release(broken: boolean): void;
}

type Waiting = {
  readonly work: (tx: Tx) => Promise<unknown>;
  readonly isAlone: boolean;
  readonly resolve: (value: unknown) => void;
  readonly reject: (reason: unknown) => void;
};
type Outcome = { readonly tx: Transaction; readonly value: unknown } | { readonly error: unknown };

const MAX_GROUP_SIZE = 64;
/** Event loop turns for which a group stays open: microseconds in an idle process, and time for others to join in a busy one. */
const GATHERING_TURNS = 8;
const MAX_ATTEMPTS = 5;

/** Time limit for one write, in milliseconds. A write blocks all other writes of the node. */
export const TRANSACTION_TIMEOUT = 15_000;

let storageFaults = 0;

/** How many writes of this process have failed because of the storage. A change tells the readiness check to try one. */
export const countStorageFaults = (): number => storageFaults;

function failureOf(error: unknown): unknown {
  const failure = toDatabaseError(error);
  if (isStorageFault(failure)) storageFaults++;
  return failure;
}

async function withTimeout(work: Promise<unknown>): Promise<unknown> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      reject(
        new Error(
          `transaction took longer than ${String(TRANSACTION_TIMEOUT)} ms; does it await something other than its tx`,
        ),
      );
    }, TRANSACTION_TIMEOUT);
  });
  try {
    return await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Runs writes one at a time. Writes that wait together share one transaction and one flush to disk (group commit). Each
 * has a savepoint, so a failed write rolls back and rejects only itself. Callers see success only after the commit.
 */
export class WriteQueue {
  #waiting: Waiting[] = [];
  #draining: Promise<void> | undefined;

  /** @param connect - Gives the connection for the next transaction. */
  constructor(private readonly connect: () => Promise<WriteConnection>) {}

  /** Resolves once the work is durable. `isAlone` gives it a transaction of its own. */
  run<T>(work: (tx: Tx) => Promise<T>, isAlone = false): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      this.#waiting.push({ work, isAlone, resolve: resolve as (value: unknown) => void, reject });
      this.#draining ??= this.#drain();
    });
  }

  /** Resolves when the queue is empty. */
  async idle(): Promise<void> {
    while (this.#draining !== undefined) await this.#draining;
  }

  async #drain(): Promise<void> {
    while (this.#waiting.length > 0) {
      // Lets requests that arrived together reach their `write` before the transaction opens.
      for (let turn = 0; turn < GATHERING_TURNS; turn++) await new Promise(setImmediate);
      const alone = this.#waiting.findIndex(({ isAlone }) => isAlone);
      const group = this.#waiting.splice(0, alone < 0 ? MAX_GROUP_SIZE : Math.min(MAX_GROUP_SIZE, Math.max(alone, 1)));
      try {
        await this.#commit(group);
      } catch (error) {
        // Otherwise each further group would wait for its own time-out.
        if (error instanceof DatabaseUnavailableError) group.push(...this.#waiting.splice(0));
        for (const each of group) each.reject(failureOf(error));
      }
    }
    this.#draining = undefined;
  }

  async #commit(group: readonly Waiting[]): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      const connection = await this.connect();
      let hasBegun = false;
      try {
        await connection.begin();
        hasBegun = true;
        const outcomes = await this.#runGroup(connection, group);
        await connection.commit();
        connection.release(false);
        settle(group, outcomes);
        return;
      } catch (error) {
        await connection.rollback();
        const isAlive = connection.isAlive();
        connection.release(!isAlive);
        // A restart or failover leaves dead connections in the pool. Nothing has run on this one, so a retry is safe.
        const wasClosed = !hasBegun && !isAlive;
        if (!(wasClosed || isRetryable(error)) || attempt === MAX_ATTEMPTS) throw error;
      }
    }
  }

  async #runGroup(connection: WriteConnection, group: readonly Waiting[]): Promise<Outcome[]> {
    const outcomes: Outcome[] = [];
    // A single write needs no savepoint.
    const isAlone = group.length === 1;
    for (const { work } of group) {
      if (!isAlone) await connection.nextSavepoint(outcomes.length === 0);
      const tx = new Transaction(connection);
      try {
        outcomes.push({ tx, value: await withTimeout(work(tx)) });
      } catch (error) {
        if (isAlone || isRetryable(error) || !connection.isInTransaction()) throw error;
        await connection.rollbackToSavepoint();
        outcomes.push({ error: failureOf(error) });
      } finally {
        tx.end();
      }
    }
    return outcomes;
  }
}

function settle(group: readonly Waiting[], outcomes: readonly Outcome[]): void {
  group.forEach(({ resolve, reject }, position) => {
    const outcome = outcomes[position];
    if (outcome === undefined || 'error' in outcome) {
      reject(outcome?.error);
      return;
    }
    outcome.tx.committed();
    resolve(outcome.value);
  });
}
