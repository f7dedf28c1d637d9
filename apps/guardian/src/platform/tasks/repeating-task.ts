export interface TaskOptions {
  /** Throws to be retried later. */
  readonly work: (signal: AbortSignal) => Promise<void>;
  /** Pause after a successful run; null to run only when poked. */
  readonly everyMs: number | (() => number) | null;
  /** Gives an exact pause in place of `everyMs`, or null. */
  readonly findPause?: () => number | null;
  /** Source of jitter, uniform in [0, 1). Without it there is no jitter. */
  readonly chance?: () => number;
  /** Pause after a failure. Defaults to exponential backoff from half a second to a minute. */
  readonly retryMs?: number;
  readonly onFailure: (error: unknown, failures: number) => void;
}

const FIRST_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 5 * 60_000;
const MAX_TASK_BACKOFF_MS = 60_000;
/** Minimum delay of a poke after a failure, so that urgent work does not hammer an unreachable peer. */
const MIN_RETRY_MS = 1000;
const TICK_MS = 5000;
/** A timer can fire this much before its tick. */
const EARLY_MS = 20;

/** A background task that runs periodically or on request, and never concurrently with itself. `TaskRegistry` creates it. */
export class RepeatingTask {
  readonly #stop = new AbortController();
  #timer: NodeJS.Timeout | undefined;
  #dueAt = Number.POSITIVE_INFINITY;
  #running: Promise<void> | undefined;
  #pokedFor: number | undefined;
  #failures = 0;

  /** @param onStopped - Called once the task is stopped and its last run has ended. */
  constructor(
    private readonly options: TaskOptions,
    private readonly onStopped?: () => void,
  ) {}

  /** Requests a run within the given time. */
  poke(withinMs = 0): void {
    if (this.#stop.signal.aborted) return;
    if (this.#running !== undefined) {
      this.#pokedFor = Math.min(this.#pokedFor ?? Number.POSITIVE_INFINITY, withinMs);
      return;
    }
    this.#schedule(this.#failures === 0 ? withinMs : Math.max(withinMs, MIN_RETRY_MS));
  }

  /** Resets the backoff and runs immediately. */
  retryNow(): void {
    this.#failures = 0;
    this.poke();
  }

  /** Aborts the task, and resolves when the current run has ended. */
  async stop(): Promise<void> {
    this.#stop.abort();
    clearTimeout(this.#timer);
    await this.#running;
    this.onStopped?.();
  }

  #schedule(delayMs: number): void {
    const dueAt = performance.now() + delayMs;
    if (dueAt >= this.#dueAt) return;
    clearTimeout(this.#timer);
    this.#dueAt = dueAt;
    this.#timer = setTimeout(() => this.#run(), delayMs);
  }

  #run(): void {
    this.#dueAt = Number.POSITIVE_INFINITY;
    this.#running = this.#work().then((pause) => {
      this.#running = undefined;
      if (this.#stop.signal.aborted) return;
      const poked = this.#pokedFor;
      this.#pokedFor = undefined;
      if (pause !== null) this.#schedule(pause);
      if (poked !== undefined) this.poke(poked);
    });
  }

  /** Returns the pause before the next run, or null if none is due. */
  async #work(): Promise<number | null> {
    const { work, everyMs, findPause, chance = () => 0.5, retryMs, onFailure } = this.options;
    try {
      await work(this.#stop.signal);
      this.#failures = 0;
      if (everyMs === null) return null;
      const periodMs = typeof everyMs === 'number' ? everyMs : everyMs();
      return findPause?.() ?? (this.options.chance ? periodMs * (0.8 + 0.4 * chance()) : coalesce(periodMs));
    } catch (error) {
      if (this.#stop.signal.aborted) return null;
      this.#failures += 1;
      onFailure(error, this.#failures);
      return retryMs ?? Math.min(MAX_TASK_BACKOFF_MS, backoff(this.#failures, chance()));
    }
  }
}

/** Shortens a pause by up to a tenth, until tasks share their ticks. On an idle node, waking up costs more than their work. */
function coalesce(periodMs: number): number {
  if (periodMs < TICK_MS || periodMs % TICK_MS !== 0) return periodMs;
  const lateMs = ((performance.now() + EARLY_MS) % TICK_MS) - EARLY_MS;
  return periodMs - Math.min(lateMs, periodMs / 10);
}

/**
 * Exponential backoff in milliseconds, with jitter over the upper half, so that nodes which failed together do not
 * retry together. `attempts` counts from 1, and `chance` is uniform in [0, 1).
 */
export function backoff(attempts: number, chance: number): number {
  const ceiling = Math.min(MAX_BACKOFF_MS, FIRST_BACKOFF_MS * 2 ** Math.min(attempts - 1, 20));
  return Math.round(ceiling / 2 + (ceiling / 2) * chance);
}
