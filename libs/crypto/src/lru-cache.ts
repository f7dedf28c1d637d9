/** Bounded caches. */
import { LRUCache } from 'lru-cache';

type Defined = object | string | number | boolean;

/** The library's own type needs Node.js's types, which a wallet may lack. */
export interface LruCache<Key extends Defined, Value extends Defined> {
  readonly size: number;
  get(key: Key): Value | undefined;
  set(key: Key, value: Value): unknown;
  has(key: Key): boolean;
  delete(key: Key): boolean;
  clear(): void;
}

/** A cache that evicts its least recently used entry when it is full. */
export function lruCache<Key extends Defined, Value extends Defined>(capacity: number): LruCache<Key, Value> {
  // With the option `max`, the library would allocate the whole capacity at once.
  return new LRUCache<Key, Value>({ maxSize: capacity, sizeCalculation: () => 1 });
}
