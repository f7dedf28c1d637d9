/** A cache that evicts its least recently used entry when it is full. */
export class LruCache<T extends object> {
  /** In order of use, because a Map keeps the order of insertion. */
  private readonly entries = new Map<string, T>();

  constructor(private readonly capacity: number) {}

  get(key: string): T | undefined {
    const value = this.entries.get(key);
    return value === undefined ? undefined : this.set(key, value);
  }

  /** @returns the value */
  set(key: string, value: T): T {
    this.entries.delete(key);
    this.entries.set(key, value);
    const oldest = this.entries.size > this.capacity ? this.entries.keys().next().value : undefined;
    if (oldest !== undefined) this.entries.delete(oldest);
    return value;
  }
}
