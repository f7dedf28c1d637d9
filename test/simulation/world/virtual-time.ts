/*
 * Replaces the process's clocks and timers. Node.js emits `beforeExit` when no work is left, not even on its thread pool; the next
 * timer fires then. So nothing ever sleeps, every background job of a node runs without being named here, and a timer never overtakes
 * work that is under way. The process must hold no open socket or real timer.
 */
import { syncBuiltinESMExports } from 'node:module';
import timersPromises from 'node:timers/promises';

export const START = Date.UTC(2030, 0, 1);

/** Real milliseconds, for time limits and reports. */
export const realNow = (): number => Number(process.hrtime.bigint() / 1_000_000n);

let now = START;
/** The monotonic clock goes on across lives, because modules are shared. */
let elapsed = 0;
/** Ordered by due time, then by creation. */
let timers: Timer[] = [];

class Timer {
  dueAt = 0;

  constructor(
    readonly callback: () => void,
    readonly delayMs: number,
    readonly repeats: boolean,
  ) {
    this.refresh();
  }

  refresh(): this {
    clear(this);
    this.dueAt = elapsed + Math.max(1, Math.ceil(this.delayMs) || 0);
    timers.splice(timers.findLastIndex(({ dueAt }) => dueAt <= this.dueAt) + 1, 0, this);
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

function clear(timer: unknown): void {
  const at = timers.indexOf(timer as Timer);
  if (at >= 0) timers.splice(at, 1);
}

/** Moves the clocks ahead, as on machines that were suspended: each overdue timer fires once. */
export function skip(ms: number): void {
  now += ms;
  elapsed += ms;
}

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => new Timer(resolve, ms, false));

/** Drops the timers of the previous life and sets the date back. */
export function resetTime(): void {
  timers = [];
  now = START;
}

function fireNext(): void {
  const timer = timers.shift();
  if (timer === undefined) return;
  skip(Math.max(0, timer.dueAt - elapsed));
  if (timer.repeats) timer.refresh();
  setImmediate(timer.callback);
}

export function installVirtualTime(): void {
  const starter =
    (repeats: boolean) =>
    (callback: (...args: unknown[]) => void, ms = 0, ...args: unknown[]) =>
      new Timer(() => callback(...args), ms, repeats);
  Object.assign(globalThis, {
    setTimeout: starter(false),
    setInterval: starter(true),
    clearTimeout: clear,
    clearInterval: clear,
  });
  Date.now = () => now;
  performance.now = () => elapsed;
  const timedOut = new DOMException('The operation timed out', 'TimeoutError');
  AbortSignal.timeout = (ms) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(timedOut), ms);
    return controller.signal;
  };
  Object.assign(timersPromises, { setTimeout: abortableSleep });
  syncBuiltinESMExports();
  process.on('beforeExit', fireNext);
}

export function abortableSleep(
  ms: number,
  value?: unknown,
  { signal }: { signal?: AbortSignal } = {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const abort = (): void => reject(signal?.reason);
    signal?.addEventListener('abort', abort, { once: true });
    setTimeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, ms);
  });
}
