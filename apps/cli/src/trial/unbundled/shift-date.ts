/** Moves the clock of a whole process. A node has no switch for that, so a trial has Node.js load this file before the node. */
import { readFileSync } from 'node:fs';

/** How soon a process notices a new shift, in milliseconds. */
export const REREAD_MS = 20;

/** @returns the milliseconds that stand in the file; 0 if it is not written yet */
export function readShift(file: string): number {
  try {
    return Number(readFileSync(file, 'utf8')) || 0;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return 0;
    throw error;
  }
}

/** Keeps `Date` ahead by what the file says. */
export function shiftDate(file: string): void {
  const RealDate = Date;
  let [shiftMs, readAt] = [0, Number.NEGATIVE_INFINITY];
  const now = (): number => {
    if (performance.now() - readAt >= REREAD_MS) [shiftMs, readAt] = [readShift(file), performance.now()];
    return RealDate.now() + shiftMs;
  };
  class ShiftedDate extends RealDate {
    static override now = now;

    constructor(...args: unknown[]) {
      super(...((args.length === 0 ? [now()] : args) as [number]));
    }
  }
  globalThis.Date = ShiftedDate as DateConstructor;
}
