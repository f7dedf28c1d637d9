// Caches that save processor time and change no result.
import { registerHooks } from 'node:module';
import type { SealingKeyPair } from '@wardkeep/crypto/internal';
import { load } from './cache-hook.js';

const CAPACITY = 5000;

/** Call it before the product is loaded. */
export function installCaches(): void {
  registerHooks({ load });
  const { DateTimeFormat } = Intl;
  const formatOf = cacheByText((text) => new DateTimeFormat(...(JSON.parse(text) as [])));
  Intl.DateTimeFormat = new Proxy(DateTimeFormat, {
    construct: (_, [locale = [], options = {}]) => formatOf(JSON.stringify([locale, options])),
  });
}

function remember<T>(cache: Map<string, T>, key: string, value: T): T {
  if (cache.size >= CAPACITY) cache.clear();
  cache.set(key, value);
  return value;
}

/** For a pure function whose result is read-only. */
export function cacheByText<T>(compute: (text: string) => T, cache = new Map<string, T>()): (text: string) => T {
  return (text) => cache.get(text) ?? remember(cache, text, compute(text));
}

const memoized: Map<string, unknown>[] = [];

/** Replaces the product's LRU cache, which reorders its entries on every hit. */
export const withoutRecency = () => (compute: (text: string) => unknown) => {
  memoized.push(new Map());
  return cacheByText(compute, memoized.at(-1));
};

/** The client keeps guardians' X-Wing keys in memory, so a seed's second life would otherwise send fewer requests. */
export function clearMemoized(): void {
  for (const cache of memoized) cache.clear();
}

const keyOf = (values: readonly unknown[]): string =>
  JSON.stringify(values.map((each) => (each instanceof Uint8Array ? [Buffer.from(each).toString('base64')] : each)));

type Open = (keys: SealingKeyPair, ...rest: Uint8Array[]) => Promise<Uint8Array>;

/** Nodes decrypt the same plan key for every mail. A wiped key has another seed, so it still fails. */
export function cacheOpened(open: Open): Open {
  const cache = new Map<string, Uint8Array>();
  return async (keys, ...rest) => {
    const key = keyOf([keys.publicKey.length, keys.seed().reveal(), ...rest]);
    return (cache.get(key) ?? remember(cache, key, await open(keys, ...rest))).slice();
  };
}

type Row = Record<string, unknown>;

interface Connection {
  run(sql: string): void;
  execute(sql: string, params?: readonly unknown[]): number;
  query(sql: string, params?: readonly unknown[]): Row[];
  close(): void;
}

const ANY_TABLE = '*';
/** Only the query builder's SQL is understood, which quotes every table. The schema has no triggers or views. */
const analyse = cacheByText((sql) => ({
  reads:
    /^select /.test(sql) && !/\b(from|join) [^"(]/i.test(sql)
      ? [ANY_TABLE, ...[...sql.matchAll(/"(\w+)"/g)].map(([, name]) => name!)]
      : null,
  writes: /^(select|pragma) /i.test(sql)
    ? null
    : (/^(?:insert into|update|delete from) "(\w+)"/.exec(sql)?.[1] ?? ANY_TABLE),
}));

/** By database file and table, the results that a change to that table outdates. */
const dependents = new Map<string, Map<string, Set<Map<string, Row[]>>>>();

/** Callers may wipe the bytes that they have read. */
function copyOf(row: Row): Row {
  const copy = { ...row };
  for (const column in copy) if (copy[column] instanceof Buffer) copy[column] = Buffer.from(copy[column]);
  return copy;
}

/** Keeps the result of a `SELECT` until one of its tables changes: at the write, and again at its commit or rollback. */
export function cacheSelects(Base: new (path: string, ...rest: unknown[]) => Connection): typeof Base {
  return class extends Base {
    readonly #results = new Map<string, Map<string, Row[]>>();
    readonly #uncommitted = new Set<string>();
    readonly #dependents: Map<string, Set<Map<string, Row[]>>>;

    constructor(path: string, ...rest: unknown[]) {
      super(path, ...rest);
      this.#dependents = dependents.get(path) ?? new Map();
      dependents.set(path, this.#dependents);
    }

    override run(sql: string): void {
      if (/^(COMMIT|ROLLBACK)/.test(sql)) for (const table of this.#uncommitted) this.#outdate(table);
      else if (!/^(BEGIN IMMEDIATE|SAVEPOINT \w+|RELEASE \w+)$/.test(sql)) this.#outdate(ANY_TABLE);
      super.run(sql);
      if (sql === 'COMMIT') this.#uncommitted.clear();
    }

    override execute(sql: string, params?: readonly unknown[]): number {
      const changes = super.execute(sql, params);
      const table = analyse(sql).writes ?? ANY_TABLE;
      if (changes > 0 || table === ANY_TABLE) this.#outdate(table);
      return changes;
    }

    override query(sql: string, params: readonly unknown[] = []): Row[] {
      const { reads, writes } = analyse(sql);
      if (writes !== null) this.#outdate(writes);
      if (reads === null) return super.query(sql, params);
      let results = this.#results.get(sql);
      if (results === undefined) {
        this.#results.set(sql, (results = new Map()));
        for (const table of reads) this.#dependents.set(table, (this.#dependents.get(table) ?? new Set()).add(results));
      }
      const key = keyOf(params);
      return (results.get(key) ?? remember(results, key, super.query(sql, params))).map(copyOf);
    }

    override close(): void {
      for (const results of this.#results.values()) for (const each of this.#dependents.values()) each.delete(results);
      this.#results.clear();
      super.close();
    }

    #outdate(table: string): void {
      this.#uncommitted.add(table);
      for (const results of this.#dependents.get(table) ?? []) if (results.size > 0) results.clear();
    }
  };
}
