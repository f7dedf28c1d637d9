import { withDeadline } from '../../../platform/tasks/deadline.js';
import type { Sample } from './gauges.js';

/** Half of Prometheus's default scrape timeout, so that a hung database does not look like a dead node. */
const TIMEOUT_MS = 5000;
/** Samples are reused for this multiple of the time that reading took, which limits a collector to 0.2% of the node's time. */
const REUSE_FACTOR = 500;
const MAX_REUSE_MS = 10 * 60_000;

interface CollectorOptions {
  readonly name: string;
  readonly read: () => Promise<readonly Sample[]>;
  /** Whether the cost of `read` grows with the stored data. */
  readonly isCached?: boolean;
  readonly timeoutMs?: number;
  /** Monotonic time in milliseconds. */
  readonly now?: () => number;
}

/** Reads one group of gauges within a time limit. Concurrent scrapes share one read, so a slow one never piles up. */
export class Collector {
  #reading: Promise<readonly Sample[]> | undefined;
  #cached: { readonly samples: readonly Sample[]; readonly until: number } | undefined;

  constructor(
    private readonly options: CollectorOptions,
    private readonly onFailure: (error: unknown) => void,
  ) {}

  /** @returns The samples and `wardkeep_collector_success`. After a failure the gauges are absent, not stale or zero. */
  async collect(): Promise<readonly Sample[]> {
    const { name, timeoutMs = TIMEOUT_MS } = this.options;
    try {
      const samples = this.#findCached() ?? (await withDeadline((this.#reading ??= this.#read()), timeoutMs));
      return [...samples, ['wardkeep_collector_success', 1, name]];
    } catch (error) {
      this.onFailure(error);
      return [['wardkeep_collector_success', 0, name]];
    }
  }

  #findCached(): readonly Sample[] | null {
    return this.#cached !== undefined && this.#now() < this.#cached.until ? this.#cached.samples : null;
  }

  #read(): Promise<readonly Sample[]> {
    const begun = this.#now();
    const remember = (samples: readonly Sample[]): readonly Sample[] => {
      const ended = this.#now();
      const until = ended + Math.min(MAX_REUSE_MS, REUSE_FACTOR * (ended - begun));
      if (this.options.isCached === true) this.#cached = { samples, until };
      return samples;
    };
    return this.options
      .read()
      .then(remember)
      .finally(() => (this.#reading = undefined));
  }

  #now(): number {
    return this.options.now?.() ?? performance.now();
  }
}
