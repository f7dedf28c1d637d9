/** Parses dates of birth, with XX for an unknown day or month (ICAO Doc 9303-3, §4.7). */
import { ProtocolError } from '../../errors.js';
import { plainDate } from '../../input/digits.js';

declare const dateOfBirthBrand: unique symbol;

/** A date that exists in the Gregorian calendar, as `YYYY-MM-DD`; month and day may each be `XX`. */
export type DateOfBirth = string & { readonly [dateOfBirthBrand]: true };

const EARLIEST_BIRTH = '1850-01-01';

/** The largest time zone offset ahead of UTC, so that a birth "today" is accepted anywhere. */
const FURTHEST_TIME_ZONE_MS = 14 * 3600 * 1000;

/**
 * Parses a date of birth. Documents print XX for an unknown day or month (`<<` in the machine-readable zone), and both
 * owners and guardians enter it that way.
 *
 * @param text - `YYYY-MM-DD` in the Gregorian calendar and the digits of any script, with `XX` as printed
 * @param now - milliseconds since 1970; null skips the upper bound, for a date that was validated earlier
 * @throws ProtocolError IDENTITY_DATE_FUTURE if it is later than today in every time zone
 * @throws ProtocolError IDENTITY_DATE_INVALID unless it is a real date from 1850-01-01 on
 */
export function parseDateOfBirth(text: string, now: number | null): DateOfBirth {
  const match = /^(\d{4})-(\d{2}|XX)-(\d{2}|XX)$/.exec(plainDate(text).toUpperCase());
  if (match === null) {
    throw new ProtocolError(
      'IDENTITY_DATE_INVALID',
      'dateOfBirth must be YYYY-MM-DD in the Gregorian calendar, with XX for what the papers leave open',
    );
  }
  const [date, year = '', month = '', day = ''] = match;
  // An unknown month is validated as January, which allows every day up to 31.
  const [first, last] = [
    `${year}-${known(month, '01')}-${known(day, '01')}`,
    `${year}-${known(month, '12')}-${known(day, '31')}`,
  ];
  const [monthNumber, dayNumber] = [Number(known(month, '01')), Number(known(day, '01'))];
  if (monthNumber < 1 || monthNumber > 12 || dayNumber < 1 || dayNumber > daysOfMonth(Number(year), monthNumber)) {
    throw new ProtocolError('IDENTITY_DATE_INVALID', 'dateOfBirth must be a day that exists in the Gregorian calendar');
  }
  if (last < EARLIEST_BIRTH) {
    throw new ProtocolError(
      'IDENTITY_DATE_INVALID',
      `dateOfBirth must be in the Gregorian calendar, from ${EARLIEST_BIRTH} on`,
    );
  }
  if (now !== null && first > today(now)) {
    throw new ProtocolError(
      'IDENTITY_DATE_FUTURE',
      'dateOfBirth must be in the Gregorian calendar, and not in the future',
    );
  }
  return date as DateOfBirth;
}

/**
 * Whether someone can have died on a day: after one of the claimed dates of birth, and not later than today in every time zone.
 * Nobody enrols on the day of her birth, so that date is a slip too.
 *
 * @param date - `YYYY-MM-DD`
 * @param births - as typed, with `XX` for unknown parts
 */
export const isPossibleDeath = (date: string, births: readonly string[], now: number): boolean =>
  date <= today(now) && births.some((birth) => date > plainDate(birth).replace(/XX/gi, '01'));

const known = (part: string, instead: string): string => (part === 'XX' ? instead : part);

function today(now: number): string {
  return new Date(now + FURTHEST_TIME_ZONE_MS).toISOString().slice(0, 10);
}

function daysOfMonth(year: number, month: number): number {
  const isLeap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  if (month === 2) return isLeap ? 29 : 28;
  return [4, 6, 9, 11].includes(month) ? 30 : 31;
}
