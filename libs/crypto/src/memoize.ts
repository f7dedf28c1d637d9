/** Caches the results of pure functions. */
import { LruCache } from './lru-cache.js';

/** Memoizes a pure function of a string in an LRU cache. Errors are not cached; callers must not modify results. */
export function memoize<T extends object>(compute: (text: string) => T, capacity: number): (text: string) => T {
  const cache = new LruCache<T>(capacity);
  return (text) => cache.get(text) ?? cache.set(text, compute(text));
}
