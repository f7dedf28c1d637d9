/** Memoizes a pure function of a string in an LRU cache. Errors are not cached; callers must not modify results. */
export function memoize<T extends object>(compute: (text: string) => T, capacity: number): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    const value = cache.get(text) ?? compute(text);
    // Moved to the end on every use: a Map keeps order, so the first entry is the least recently used.
    cache.delete(text);
    cache.set(text, value);
    const oldest = cache.size > capacity ? cache.keys().next().value : undefined;
    if (oldest !== undefined) cache.delete(oldest);
    return value;
  };
}
