/** Bounded caches. */
import { LRUCache } from 'lru-cache';

type Defined = object | string | number | boolean;
export type LruCache<Key extends Defined, Value extends Defined> = LRUCache<Key, Value>;

/** A cache that evicts its least recently used entry when it is full. */
export function lruCache<Key extends Defined, Value extends Defined>(capacity: number): LruCache<Key, Value> {
  // With the option `max`, the library would allocate the whole capacity at once.
  return new LRUCache({ maxSize: capacity, sizeCalculation: () => 1 });
}
