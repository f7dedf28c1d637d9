/** Shows a policy's earliest release date as the owner wrote it. */

const DAY_MS = 86_400_000;

/** The date of a time as `YYYY-MM-DD`: in UTC for midnight UTC, which policy files store, and otherwise the local one. */
export function dayOf(ms: number): string {
  const offset = ms % DAY_MS === 0 ? 0 : new Date(ms).getTimezoneOffset() * 60_000;
  return new Date(ms - offset).toISOString().slice(0, 10);
}
