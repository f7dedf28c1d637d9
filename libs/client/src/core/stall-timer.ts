/** Timeouts that depend on a transfer's progress. */

/** The slowest supported transfer, 128 kbit/s. Nodes require about the same of uploads. */
const MIN_BYTES_PER_MS = 16;

/** Time that `bytes` take at the minimum rate. */
export const transferTimeMs = (bytes: number): number => Math.ceil(bytes / MIN_BYTES_PER_MS);

/**
 * Aborts its signal when a transfer stops or falls below the minimum rate. Each byte postpones the deadline by its time
 * at that rate, but only up to a limit, so a fast start does not excuse a later stall.
 */
export class StallTimer {
  readonly #stalled = new AbortController();
  readonly #stallMs: number;
  #deadline = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param stallMs - time without any progress after which the transfer has stalled */
  constructor(stallMs: number) {
    this.#stallMs = stallMs;
  }

  get signal(): AbortSignal {
    return this.#stalled.signal;
  }

  /** Starts or restarts the timer. */
  start(): void {
    this.#setDeadline(performance.now() + this.#stallMs);
  }

  /** @param bufferedMs - further time that the bytes may spend in buffers, where their progress is invisible */
  advance(bytes: number, bufferedMs = 0): void {
    if (this.#timer === undefined) return;
    const latest = performance.now() + this.#stallMs + bufferedMs;
    this.#setDeadline(Math.min(this.#deadline + bytes / MIN_BYTES_PER_MS, latest));
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #setDeadline(deadline: number): void {
    clearTimeout(this.#timer);
    this.#deadline = deadline;
    this.#timer = setTimeout(() => this.#stalled.abort(), deadline - performance.now());
  }
}
