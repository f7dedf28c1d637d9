import { Reader, type Reads, type SqlValue } from './reader.js';

/**
 * Runs each distinct query once. For one request that evaluates many things against the same rows; never for code that
 * writes between its reads.
 */
export class MemoizedReads extends Reader {
  readonly #results = new Map<string, Promise<unknown[]>>();

  constructor(private readonly reader: Reads) {
    super();
  }

  protected override async rows(sql: string, params: readonly SqlValue[]): Promise<unknown[]> {
    const key = JSON.stringify([sql, params]);
    const result = this.#results.get(key) ?? this.reader.query(sql, params, {});
    this.#results.set(key, result);
    // A copy, because callers may sort their rows in place.
    return [...(await result)];
  }
}
