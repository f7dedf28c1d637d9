import { setImmediate } from 'node:timers/promises';

/** A busy node waits at most this many times as long as the background task has just run. */
const WAIT_FACTOR = 4;
/** A longer step has mostly waited, for a peer or a slow reader, and that took no time from requests. */
const MAX_STEP_MS = 250;
/** A turn of the event loop that takes less has had no other work. */
const IDLE_TURN_MS = 0.1;
/** One short turn proves nothing: it may only have accepted a connection. */
const IDLE_TURNS = 3;

/**
 * Lets a long background task give way to requests. Yielding for one turn of the event loop is not enough, because the
 * request queue starts only one request in each. The task keeps a fifth of a busy node's time, and all of an idle one's.
 */
export class Pacer {
  #resumedAt: number;

  /** @param now - A monotonic clock, in milliseconds. */
  constructor(private readonly now: () => number = () => performance.now()) {
    this.#resumedAt = now();
  }

  /** Resolves when the node is idle, or the task's share of time is due. */
  async giveWay(): Promise<void> {
    let time = this.now();
    const until = time + WAIT_FACTOR * Math.min(time - this.#resumedAt, MAX_STEP_MS);
    let idleTurns = 0;
    do {
      const before = time;
      await setImmediate();
      time = this.now();
      idleTurns = time - before < IDLE_TURN_MS ? idleTurns + 1 : 0;
    } while (idleTurns < IDLE_TURNS && time < until);
    this.#resumedAt = time;
  }
}
