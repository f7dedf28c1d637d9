/** Schedules the requests that carry a large payload, and reports their progress. */
import { type ClientContext, reportProgress } from './context.js';
import type { ProgressStep } from './progress.js';

/** Smaller payloads fit into an ordinary timeout, even when all guardians share a slow line. */
const LARGE_BYTES = 64 * 1024;
/** Concurrent uploads divide the line, and each must stay above the nodes' minimum rate. With two, one slow guardian blocks nobody. */
const CONCURRENT_UPLOADS = 2;

interface TransferPlan {
  readonly step: ProgressStep;
  /** Size of the payload. */
  readonly bytes: number;
  /** How many times the payload crosses the line. */
  readonly copies: number;
  /** Maximum concurrent requests. */
  readonly concurrency?: number;
}

/** One large payload on its way to or from guardians. */
export class Transfer {
  readonly #context: Pick<ClientContext, 'onProgress'>;
  readonly #plan: TransferPlan;
  readonly #waiting: (() => void)[] = [];
  readonly #bytesByGuardian = new Map<number, number>();
  #free: number;
  #percent = -1;

  /** @returns undefined for a small payload, which needs no special handling */
  static of(context: Pick<ClientContext, 'onProgress'>, plan: TransferPlan): Transfer | undefined {
    return plan.bytes > LARGE_BYTES ? new Transfer(context, plan) : undefined;
  }

  private constructor(context: Pick<ClientContext, 'onProgress'>, plan: TransferPlan) {
    this.#context = context;
    this.#plan = plan;
    this.#free = plan.concurrency ?? CONCURRENT_UPLOADS;
  }

  get bytes(): number {
    return this.#plan.bytes;
  }

  /** Runs one guardian's request when it is its turn. `request` receives a listener for the bytes moved so far. */
  async run<T>(index: number, request: (onBytes: (bytes: number) => void) => Promise<T>): Promise<T> {
    if (this.#free > 0) this.#free--;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await request((bytes) => this.#report(index, bytes));
    } catch (error) {
      this.#bytesByGuardian.delete(index);
      throw error;
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#free++;
      else next();
    }
  }

  #report(index: number, moved: number): void {
    const { step, bytes, copies } = this.#plan;
    this.#bytesByGuardian.set(index, Math.min(moved, bytes));
    const totalBytes = bytes * copies;
    const sum = [...this.#bytesByGuardian.values()].reduce((a, b) => a + b, 0);
    const doneBytes = Math.min(sum, totalBytes);
    const percent = Math.floor((100 * doneBytes) / totalBytes);
    if (percent === this.#percent) return;
    this.#percent = percent;
    reportProgress(this.#context, { step, state: 'transferring', doneBytes, totalBytes });
  }
}
