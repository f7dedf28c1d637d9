/** Tells when a node's runtime or release is out of date. The Health page and `npm run pack` share the dates. */

/** The last day of security fixes for each major version of Node.js, from its release schedule. */
const END_OF_LIFE: Readonly<Record<string, string>> = {
  20: '2026-04-30',
  22: '2027-04-30',
  23: '2025-06-01',
  24: '2028-04-30',
  25: '2026-06-01',
  26: '2029-04-30',
};

/**
 * @param runtime - A Node.js version, such as `22.12.0`.
 * @returns Noon (UTC) of its last day, if that has passed. Null otherwise, and for a version newer than the table.
 */
export function findRuntimeEnd(runtime: string, now: number): number | null {
  const day = END_OF_LIFE[runtime.split('.')[0] ?? ''];
  if (day === undefined) return null;
  const end = Date.parse(`${day}T12:00:00Z`);
  return end < now ? end : null;
}

const numbersOf = (version: string | null): number[] =>
  /^(\d{1,9})\.(\d{1,9})\.(\d{1,9})(?:\+|$)/
    .exec(version ?? '')
    ?.slice(1)
    .map(Number) ?? [0, 0, 0];

const compare = (a: readonly number[], b: readonly number[]): number =>
  a.map((number, at) => number - (b[at] ?? 0)).find((difference) => difference !== 0) ?? 0;

/** The newest release that a peer reports, if it is newer than `own`. Pre-releases and other text are ignored. */
export function findNewerRelease(own: string, reported: readonly (string | null)[]): string | null {
  const newest = reported.map(numbersOf).sort(compare).at(-1);
  return newest !== undefined && compare(newest, numbersOf(own.replace(/-.*/, ''))) > 0 ? newest.join('.') : null;
}
