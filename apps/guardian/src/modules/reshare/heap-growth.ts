import { setFlagsFromString } from 'node:v8';

/** How far the heap may grow beyond its live size before the next full collection, percent. */
const LIMITED_PERCENT = 30;
/** Lets V8 choose. */
const DEFAULT = 0;

let percent = DEFAULT;

/**
 * V8 lets a heap grow to four times its live size where the machine has the memory. A batch lives long enough to reach the old
 * generation, so a long reshare always grows to that limit. V8 reads this flag after each full collection.
 */
export function limitHeapGrowth(isLimited: boolean): void {
  const wanted = isLimited ? LIMITED_PERCENT : DEFAULT;
  if (wanted !== percent) setFlagsFromString(`--heap-growing-percent=${String(wanted)}`);
  percent = wanted;
}
