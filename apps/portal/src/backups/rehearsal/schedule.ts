const WEEK_MS = 7 * 86_400_000;
const YEAR_MS = 365 * 86_400_000;

/** When to suggest a rehearsal: a week after a version is saved, then after twice its age at the last one, at most a year. */
export function nextRehearsalAt(committedAt: number, rehearsedAt: number): number {
  const last = Math.max(committedAt, rehearsedAt);
  return last + Math.min(YEAR_MS, Math.max(WEEK_MS, 2 * (last - committedAt)));
}
