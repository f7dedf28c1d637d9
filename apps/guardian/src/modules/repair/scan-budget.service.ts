import { setTimeout } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { problem } from '../../platform/problem/index.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';

/** Peer scans use at most 1/SHARE of the node's time, after an initial burst of {@link BURST_MS}. */
const SHARE = 5;
const BURST_MS = 2000;

/** Limits table scans that peers trigger: one at a time, one queued per peer, and a fixed share of total time. */
@Injectable()
export class ScanBudgetService {
  readonly #queue = new SerialQueue();
  readonly #waiting = new Set<number>();
  /** Earliest start of the next scan, on the `performance.now()` clock. */
  #freeAt = Number.NEGATIVE_INFINITY;

  /** @throws ProblemError RATE_LIMITED while another scan for this peer is unfinished. */
  async run<T>(peer: number, scan: () => Promise<T>): Promise<T> {
    if (this.#waiting.has(peer))
      throw problem('RATE_LIMITED', 'an earlier request from this guardian is still running', { retryAfter: 10 });
    this.#waiting.add(peer);
    return this.#queue.run(async () => {
      const waitMs = this.#freeAt - performance.now();
      if (waitMs > 0) await setTimeout(waitMs, undefined, { ref: false });
      const begun = performance.now();
      try {
        return await scan();
      } finally {
        this.#freeAt = Math.max(this.#freeAt, begun - BURST_MS * SHARE) + (performance.now() - begun) * SHARE;
        this.#waiting.delete(peer);
      }
    });
  }
}
