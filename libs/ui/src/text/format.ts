/** Formats dates, durations and sizes in the page's language. */
import { useTranslation } from 'react-i18next';

/** Largest first, with lengths in milliseconds. */
const UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1000],
] as const;

/** An exact duration, to the second: “1 day, 12 hours”, “36 seconds”. */
export function writeDuration(ms: number, language: string): string {
  const write = (count: number, unit: string): string =>
    new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay: 'long' }).format(count);
  let left = Math.round(ms / 1000) * 1000;
  const parts: string[] = [];
  for (const [unit, size] of UNITS) {
    const count = Math.floor(left / size);
    left -= count * size;
    if (count > 0) parts.push(write(count, unit));
  }
  return parts.length === 0 ? write(0, 'second') : new Intl.ListFormat(language, { type: 'unit' }).format(parts);
}

/** An offset from now (negative for the past) in the largest unit that fits: “3 hours ago”, “in 2 days”. */
export function writeRelative(ms: number, language: string): string {
  const size = Math.abs(ms);
  // Rounds in the next smaller unit, so that 59.9 minutes becomes an hour and not 60 minutes.
  const found = UNITS.find(([, length], at) => {
    const finer = UNITS[at + 1]?.[1] ?? length;
    return Math.round(size / finer) * finer >= length;
  });
  if (found === undefined) return new Intl.RelativeTimeFormat(language, { numeric: 'auto' }).format(0, 'second');
  const [unit, length] = found;
  return new Intl.RelativeTimeFormat(language).format(Math.sign(ms) * Math.round(size / length), unit);
}

/** Times are milliseconds since 1970, and durations are milliseconds. */
interface Format {
  /** Date and time of day. */
  readonly time: (ms: number) => string;
  readonly date: (ms: number) => string;
  /** “Thursday, Nov 27 at 2:05 PM” */
  readonly moment: (ms: number) => string;
  /** “1 day, 12 hours” */
  readonly duration: (ms: number) => string;
  /** “3 hours ago”, “in 2 days” */
  readonly relative: (ms: number, now: number) => string;
  /** In binary units. */
  readonly bytes: (bytes: number) => string;
  /** Like `bytes`, but rounded down, for limits. */
  readonly mostBytes: (bytes: number) => string;
  readonly number: (value: number) => string;
  /** “a, b and c” */
  readonly list: (items: readonly string[]) => string;
}

function writeBytes(language: string, bytes: number, round = Math.round): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), units.length - 1);
  const tenths = round((bytes / 1024 ** power) * 10) / 10;
  return `${new Intl.NumberFormat(language).format(tenths)} ${units[power] ?? 'B'}`;
}

/** Anyone can sign a time beyond the last that a `Date` holds, and formatting it would throw. */
const inCalendar = (ms: number): number => Math.min(ms, 8.64e15);

export function useFormat(): Format {
  const language = useTranslation().i18n.language;
  const time = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' });
  const date = new Intl.DateTimeFormat(language, { dateStyle: 'medium' });
  const moment = new Intl.DateTimeFormat(language, {
    weekday: 'long',
    day: 'numeric',
    month: 'short',
    hour: 'numeric',
    minute: '2-digit',
  });
  const list = new Intl.ListFormat(language);
  return {
    time: (ms) => time.format(inCalendar(ms)),
    date: (ms) => date.format(inCalendar(ms)),
    moment: (ms) => moment.format(inCalendar(ms)),
    duration: (ms) => writeDuration(ms, language),
    relative: (ms, now) => writeRelative(ms - now, language),
    bytes: (bytes) => writeBytes(language, bytes),
    mostBytes: (bytes) => writeBytes(language, bytes, Math.floor),
    number: (value) => new Intl.NumberFormat(language).format(value),
    list: (items) => list.format(items),
  };
}
