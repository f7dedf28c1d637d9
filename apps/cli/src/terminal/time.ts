import { plainDate, toAsciiDigits } from '@wardkeep/protocol/internal';
import * as z from 'zod';

const UNITS = [
  ['year', 365 * 86_400],
  ['month', 30 * 86_400],
  ['week', 604_800],
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
] as const;

/** A date in the digits of any script. Pipe it into the schema that checks it. */
export const typedDate = z.string('must be text such as "2026-03-01"').overwrite(plainDate);

/** Parses a duration such as `30 days` into seconds. */
export const durationField = z.string('must be text such as "30 days"').transform((typed, context): number => {
  const [, count = '', named = ''] = /^(\d{1,9})\s*([a-z]+?)s?$/.exec(toAsciiDigits(typed).trim().toLowerCase()) ?? [];
  const unit = UNITS.find(([name]) => name === named);
  if (unit !== undefined) return Number(count) * unit[1];
  context.addIssue({ code: 'custom', message: 'must be a duration such as "30 days" or "12 hours"' });
  return z.NEVER;
});

/** Formats seconds in the largest whole unit up to days, as {@link durationField} parses them. */
export function formatDuration(seconds: number): string {
  const [unit, length] = UNITS.find(([, each]) => each <= Math.min(seconds, 86_400) && seconds % each === 0) ?? [
    'second',
    1,
  ];
  const count = seconds / length;
  return `${String(count)} ${unit}${count === 1 ? '' : 's'}`;
}

/** Formats milliseconds since 1970 in the local time zone. */
export function formatTime(ms: number): string {
  // Anyone can sign a time beyond the last that a `Date` holds, and formatting it would throw.
  return new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'long' }).format(Math.min(ms, 8.64e15));
}

/** Formats a `YYYY-MM-DD` date, alike in every time zone. */
export function formatDay(day: string): string {
  return new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' }).format(Date.parse(day));
}
