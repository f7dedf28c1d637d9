import type { Compilable } from 'kysely';
import type { Tx } from './database.js';
import { parametersOf, Reader, type SqlValue } from './reader.js';

/** The two operations that a driver must provide. */
export interface SqlExecutor {
  execute(sql: string, params: readonly SqlValue[]): Promise<number>;
  query(sql: string, params: readonly SqlValue[]): Promise<unknown[]>;
}

/**
 * One write's view of the database transaction. It rejects statements after the write ends, so a forgotten `await` cannot write later.
 * After a failed statement, all later ones fail with its error: SQLite may have rolled back, and would commit each of them by itself.
 */
export class Transaction extends Reader implements Tx {
  readonly #actions: (() => void)[] = [];
  #open = true;
  #failure: { readonly error: unknown } | undefined;

  constructor(private readonly statements: SqlExecutor) {
    super();
  }

  async run(query: Compilable): Promise<number> {
    const compiled = query.compile();
    return this.execute(compiled.sql, parametersOf(compiled));
  }

  execute(sql: string, params: readonly SqlValue[] = []): Promise<number> {
    return this.#send(() => this.statements.execute(sql, params));
  }

  afterCommit(action: () => void): void {
    this.#assertOpen();
    this.#actions.push(action);
  }

  end(): void {
    this.#open = false;
  }

  /** Runs the actions registered with {@link afterCommit}. */
  committed(): void {
    for (const action of this.#actions) action();
  }

  override rows(sql: string, params: readonly SqlValue[]): Promise<unknown[]> {
    return this.#send(() => this.statements.query(sql, params));
  }

  async #send<T>(statement: () => Promise<T>): Promise<T> {
    this.#assertOpen();
    if (this.#failure !== undefined) throw this.#failure.error;
    try {
      return await statement();
    } catch (error) {
      this.#failure ??= { error };
      throw this.#failure.error;
    }
  }

  #assertOpen(): void {
    if (!this.#open) throw new Error('statement after the end of its transaction');
  }
}
