/** Reads a date of birth as a spreadsheet or a person writes it, and keeps every reading that the text allows. */
import { plainDate } from '@wardkeep/protocol/internal';

export type DateOrder = 'day-first' | 'month-first';

/** One reading. The year has two or four digits. Day and month have two, or are `XX` as on some papers. */
export interface WrittenDate {
  readonly year: string;
  readonly month: string;
  readonly day: string;
  /** Null if the text does not depend on the order, as in `1988-03-14`, `14 March 1988` or `03/03/1988`. */
  readonly order: DateOrder | null;
}

const MONTHS = [
  'january enero',
  'february febrero',
  'march marzo',
  'april abril',
  'may mayo',
  'june junio',
  'july julio',
  'august agosto',
  'september septiembre setiembre',
  'october octubre',
  'november noviembre',
  'december diciembre',
].map((names) => names.split(' '));

const WEEKDAY =
  /^(?:(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?|lunes|martes|mi[eé]rcoles|jueves|viernes|s[aá]bado|domingo)\b/;
/** Spreadsheets add a time of day. With a time zone only midnight is dropped, because another hour may belong to the next day. */
const TIME =
  /[t ](?:00:00(?::00(?:\.0+)?)? ?(?:z|utc|[+-]\d\d:?\d\d)|\d\d?:\d\d(?::\d\d(?:\.\d+)?)?(?: ?[ap]\.? ?m\.?)?)$/;
const FILLERS = new Set(['of', 'de', 'del', 'st', 'nd', 'rd', 'th', 'º']);
const LONGEST = 60;

/** Nobody on a list is older, so `05` needs no question once 1905 is longer ago than this. */
const OLDEST_YEARS = 120;

function monthNamed(word: string): string | null {
  const at = MONTHS.findIndex((names) => word.length >= 3 && names.some((name) => name.startsWith(word)));
  return at < 0 ? null : String(at + 1);
}

const isUpTo = (part: string, most: number): boolean =>
  part === 'xx' || (/^\d\d?$/.test(part) && Number(part) >= 1 && Number(part) <= most);

function reading(year: string, month: string, day: string, order: DateOrder | null = null): WrittenDate[] {
  if (!/^(?:\d\d){1,2}$/.test(year) || !isUpTo(month, 12) || !isUpTo(day, 31)) return [];
  return [{ year, month: month.toUpperCase().padStart(2, '0'), day: day.toUpperCase().padStart(2, '0'), order }];
}

function partsOf(cell: string): string[] {
  const text = plainDate(cell).toLowerCase().replace(WEEKDAY, '').replace(TIME, '');
  const compact = /^((?:19|20)\d\d)(\d\d)(\d\d)$/.exec(text);
  if (compact !== null) return compact.slice(1);
  return (text.match(/\d+|[^\d\s,./-]+/g) ?? []).filter((part) => !FILLERS.has(part));
}

/** @returns no reading for text that is no date, and two for one such as `01/02/1990` */
export function readDateCell(cell: string): WrittenDate[] {
  const parts = cell.length > LONGEST ? [] : partsOf(cell);
  if (parts.length !== 3) return [];
  const [first = '', second = '', third = ''] = parts;
  if (first.length === 4 && monthNamed(first) === null) return reading(first, monthNamed(second) ?? second, third);
  const [monthFirst, monthSecond] = [monthNamed(first), monthNamed(second)];
  if (monthFirst !== null) return reading(third, monthFirst, second);
  if (monthSecond !== null) return reading(third, monthSecond, first);
  if (first.padStart(2, '0') === second.padStart(2, '0')) return reading(third, second, first);
  return [...reading(third, second, first, 'day-first'), ...reading(third, first, second, 'month-first')];
}

export const isDateCell = (cell: string): boolean => readDateCell(cell).length > 0;

/** The years in which a living person can have been born, if hers is written like this. */
export function possibleYears(year: string, now: number): string[] {
  if (year.length === 4) return [year];
  const current = new Date(now).getUTCFullYear();
  const latest = current - ((current - Number(year)) % 100);
  return [latest - 100, latest].filter((each) => current - each <= OLDEST_YEARS).map(String);
}
