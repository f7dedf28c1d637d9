/** Caches the results of pure functions. */
import { lruCache } from './lru-cache.js';

/** Memoizes a pure function of a string in an LRU cache. Errors are not cached; callers must not modify results. */
export function memoize<T extends object>(compute: (text: string) => T, capacity: number): (text: string) => T {
  const cache = lruCache<string, T>(capacity);
  return (text) => {
    const known = cache.get(text);
    if (known !== undefined) return known;
    const value = compute(text);
    cache.set(text, value);
    return value;
  };
}
