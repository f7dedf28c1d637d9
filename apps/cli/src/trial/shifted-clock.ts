import { renameSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { REREAD_MS } from './unbundled/shift-date.js';

/** Ten years. A longer skip is a date that was given in place of a duration. */
export const MAX_SKIP_MS = 3650 * 86_400_000;
const SHIFT_DATE = new URL('unbundled/shift-date.js', import.meta.url).href;

/** Lets time pass for the nodes that this process starts from now on. A node has no switch for that, so Node.js preloads one. */
export class ShiftedClock {
  #skippedMs = 0;

  constructor(readonly file: string) {
    this.reset();
    const preload = `import { shiftDate } from ${JSON.stringify(SHIFT_DATE)}; shiftDate(${JSON.stringify(file)});`;
    // NODE_OPTIONS: Passed on to the nodes of `wardkeep trial`, with the module that moves their clocks.
    process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import=data:text/javascript,${encodeURIComponent(preload)}`;
  }

  get skippedMs(): number {
    return this.#skippedMs;
  }

  now(): number {
    return Date.now() + this.#skippedMs;
  }

  /** Resolves once every node has the new time. */
  async skip(ms: number): Promise<void> {
    this.#shift(this.#skippedMs + Math.ceil(ms));
    await sleep(2 * REREAD_MS);
  }

  skipTo(time: number): Promise<void> {
    return this.skip(time - this.now());
  }

  /** Returns to the real time. No node may be running, because it would see its clock jump back. */
  reset(): void {
    this.#shift(0);
  }

  #shift(skippedMs: number): void {
    this.#skippedMs = skippedMs;
    // A node that read a half-written file would jump back.
    writeFileSync(`${this.file}.new`, String(this.#skippedMs));
    renameSync(`${this.file}.new`, this.file);
  }
}
