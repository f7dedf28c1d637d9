// How often each event and each pair of events occurred, so that a run in which nothing happens shows.

/** Counts over all lives of a run. */
export class Coverage {
  readonly #counts = new Map<string, number>();
  /** By owner, the events that have happened to them or to the whole federation in this life. */
  #seen = new Map<string, Set<string>>();

  /** @param events - those that are listed even if they never occur */
  constructor(private readonly events: string[]) {}

  beginLife(): void {
    this.#seen = new Map();
  }

  /** A pair is counted when its second event reaches an owner whom the first had reached. An event without an owner reaches all. */
  count(event: string, owner: string | null, isDuringReshare: boolean): void {
    if (!this.events.includes(event)) this.events.push(event);
    this.#add(event);
    if (isDuringReshare) this.#add(`${event} in reshare`);
    if (owner !== null && !this.#seen.has(owner)) this.#seen.set(owner, new Set());
    const reached = owner === null ? [...this.#seen.values()] : [this.#seen.get(owner)!];
    for (const earlier of new Set(reached.flatMap((seen) => [...seen]))) this.#add(`${earlier} then ${event}`);
    for (const seen of reached) seen.add(event);
  }

  countVerdict(verdict: string): void {
    this.#add(`verdict ${verdict}`);
  }

  format(): string {
    const { events } = this;
    const cell = (count: number, width: number): string => (count === 0 ? '.' : String(count)).padStart(width);
    const pairs = events.map((first) => events.map((second) => this.#get(`${first} then ${second}`)));
    const width = String(Math.max(10, ...pairs.flat())).length + 1;
    const rows = events.map((event, at) => {
      const counts = cell(this.#get(event), 6) + cell(this.#get(`${event} in reshare`), 11);
      return `${cell(at + 1, 2)} ${event.padEnd(24)}${counts}  ${pairs[at]!.map((count) => cell(count, width)).join('')}`;
    });
    const verdicts = ['must', 'may', 'never'].map((verdict) => `${this.#get(`verdict ${verdict}`)} "${verdict}"`);
    return [
      `${' '.repeat(46)} followed, for the same owner, by event number`,
      `   ${'event'.padEnd(24)} count in reshare  ${events.map((_, at) => cell(at + 1, width)).join('')}`,
      ...rows,
      `${pairs.flat().filter((count) => count > 0).length} of ${events.length ** 2} pairs occurred.`,
      `Guardians were probed where the oracle said: ${verdicts.join(', ')}.`,
    ].join('\n');
  }

  #get(key: string): number {
    return this.#counts.get(key) ?? 0;
  }

  #add(key: string): void {
    this.#counts.set(key, this.#get(key) + 1);
  }
}
