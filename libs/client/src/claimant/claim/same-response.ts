/** Tells news in a guardian's response from the mere passing of time. */

/** No count in a response is this large, and no date smaller. */
const MIN_DATE = 1e12;
/** Only a status asks for the keys of wills, which are sealed anew each time. */
const IGNORED = 'owned';

const isNested = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/**
 * Whether two responses of a guardian say the same. Some dates move on with the clock, such as the end of a wait that
 * starts only once a warning is delivered. So a date may have moved on by the time that has passed, and is then no news.
 */
export function saysTheSame(before: unknown, after: unknown, elapsedMs: number): boolean {
  if (typeof before === 'number' && typeof after === 'number' && before >= MIN_DATE)
    return after >= before && after - before <= Math.max(0, elapsedMs);
  if (!isNested(before) || !isNested(after)) return before === after;
  return Object.keys({ ...before, ...after }).every(
    (name) => name === IGNORED || saysTheSame(before[name], after[name], elapsedMs),
  );
}
