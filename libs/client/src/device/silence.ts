/** Tells when an owner who has heirs should give a sign of life. */
import type { BackupOverview } from './views.js';

/** Percentages of the silence period at which the owner is reminded. */
const REMINDERS = [95, 80, 50] as const;
const YEAR_MS = 365 * 86_400_000;

type Silent = Pick<BackupOverview, 'heirs' | 'signedAt'>;

/** The highest reminder level reached, in percent. Null below 50, or if the backup has no silence period. */
export function silenceOver({ heirs, signedAt }: Silent, now: number): 50 | 80 | 95 | 100 | null {
  const asked = (heirs?.silenceSeconds ?? 0) * 1000;
  if (asked === 0) return null;
  const percent = ((now - signedAt) / asked) * 100;
  return percent >= 100 ? 100 : (REMINDERS.find((reminder) => percent >= reminder) ?? null);
}

/** A review is due once a year, or halfway through the silence period. */
export const isReviewDue = (backup: Silent, now: number): boolean =>
  backup.heirs !== null && (silenceOver(backup, now) !== null || now - backup.signedAt >= YEAR_MS);

/** Days between calendar reminders: half the silence period, or a year if there is none. */
export const reviewDays = ({ heirs }: Pick<BackupOverview, 'heirs'>): number => {
  const { silenceSeconds = 0 } = heirs ?? {};
  return silenceSeconds === 0 ? 365 : Math.max(1, Math.floor(silenceSeconds / 86_400 / 2));
};
