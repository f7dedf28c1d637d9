/**
 * Arithmetic on times, in milliseconds since 1970. An event that has not happened has no time: it is null or undefined,
 * never 0 or Infinity.
 */

type OptionalTime = number | null | undefined;

/** The earliest of the times that exist; null if none does. */
export function earliest(first: number, ...others: OptionalTime[]): number;
export function earliest(...times: OptionalTime[]): number | null;
export function earliest(...times: OptionalTime[]): number | null {
  let found: number | null = null;
  for (const time of times) if (typeof time === 'number') found = Math.min(time, found ?? time);
  return found;
}

/** The latest of the times that exist; null if none does. */
export function latest(first: number, ...others: OptionalTime[]): number;
export function latest(...times: OptionalTime[]): number | null;
export function latest(...times: OptionalTime[]): number | null {
  let found: number | null = null;
  for (const time of times) if (typeof time === 'number') found = Math.max(time, found ?? time);
  return found;
}

/** The end of a period; null if the period has not started. It stays a valid time however far ahead a signer put the start. */
export function addSeconds(start: number, seconds: number): number;
export function addSeconds(start: OptionalTime, seconds: number): number | null;
export function addSeconds(start: OptionalTime, seconds: number): number | null {
  return typeof start === 'number' ? Math.min(start + seconds * 1000, Number.MAX_SAFE_INTEGER) : null;
}

/** Whether a time exists and is not after `now`. */
export const isReached = (time: OptionalTime, now: number): boolean => typeof time === 'number' && time <= now;

/** Sorts earlier times first, and missing ones last. */
export function compareTimes(a: number | null, b: number | null): number {
  return a === null || b === null ? Number(a === null) - Number(b === null) : a - b;
}
