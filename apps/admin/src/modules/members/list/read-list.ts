/**
 * Reads a list of members. A wrong name or date would make a backup that its owner's papers do not find, so whatever can be read
 * in two ways becomes a question, and whatever cannot be read is reported with its line.
 */
import { type IdentityInput, isProtocolError, normalizeIdentity, requireWholeName } from '@wardkeep/protocol/internal';
import { type DateOrder, possibleYears, readDateCell, type WrittenDate } from './birth-date-cell.js';
import { type ColumnRole, findLayout, type Layout } from './columns.js';
import { needsCountry, type PhoneFault, readPhoneCell } from './phone-cell.js';
import { LIST_PEOPLE_LIMIT, type ListFault, readTable, type Row } from './table.js';

/** What the guardian has said about the list. */
export interface ListAnswers {
  readonly roles?: readonly ColumnRole[] | undefined;
  readonly order?: DateOrder | undefined;
  /** The full year for each pair of digits. */
  readonly years?: Readonly<Record<string, string>> | undefined;
  /** ISO 3166-1 alpha-2, for numbers without a country code. */
  readonly country?: string | undefined;
  readonly cyrillicLanguage?: IdentityInput['cyrillicLanguage'];
}

/** Each has the first line that raises it, and that line's cell. */
export type ListQuestion = { readonly line: number; readonly cell: string } & (
  | { readonly kind: 'order'; readonly readings: readonly WrittenDate[] }
  | { readonly kind: 'year'; readonly digits: string; readonly years: readonly string[] }
  | { readonly kind: 'country' }
);

export interface ListedPerson {
  readonly line: number;
  readonly identity: IdentityInput;
  readonly phone: string | null;
  /** Set if an earlier line has her name and date of birth, but another number. */
  readonly hasNamesake?: true;
}

export interface RowFault {
  readonly line: number;
  readonly cause:
    | PhoneFault
    | `name-${'missing' | 'damaged' | 'invalid'}`
    | `date-${'missing' | 'year-only' | 'number' | 'invalid' | 'future'}`
    | 'extra-cells'
    | 'duplicate';
  /** The cell at fault. */
  readonly cell: string;
  /** The row's name, as far as it has one. */
  readonly name: string;
  /** For a duplicate, the line that has the same person. */
  readonly firstLine?: number;
}

export interface MemberList {
  readonly layout: Layout;
  /** Whether the guardian must say what the columns hold. No row is read until she has. */
  readonly needsColumns: boolean;
  /** Answered ones too, so that she can change her answer. */
  readonly questions: readonly ListQuestion[];
  /** Whether every row is among `people` or `faults`. The others wait for an answer. */
  readonly isSettled: boolean;
  readonly people: readonly ListedPerson[];
  readonly faults: readonly RowFault[];
}

type Fault = Pick<RowFault, 'cause' | 'cell'>;
type Cells = Readonly<Record<NonNullable<ColumnRole>, string>> & { readonly line: number; readonly extra: string };

/** Equal for two spellings of one person. A list does not say in which language a Cyrillic name is. */
export const personKey = ({ surname, givenNames, dateOfBirth }: IdentityInput, now: number): string =>
  normalizeIdentity({ surname, givenNames, dateOfBirth }, now).canonical;

/** Which of the people with one name and date of birth has this number. Many papers say 1 January, so in one list another number is another person. */
function findSamePerson<Person extends { readonly phone: string | null }>(
  namesakes: readonly Person[],
  phone: string | null,
): Person | undefined {
  return (
    namesakes.find((each) => each.phone === phone) ?? namesakes.find((each) => each.phone === null || phone === null)
  );
}

/** Whether roles name each part of a person, and neither a date nor a number twice. */
export function isUsable(roles: readonly ColumnRole[]): boolean {
  const count = (role: ColumnRole): number => roles.filter((each) => each === role).length;
  return count('names') + count('surname') > 0 && count('birth') === 1 && count('phone') <= 1;
}

function cellsOf({ line, cells }: Row, roles: readonly ColumnRole[]): Cells {
  const of = (role: ColumnRole): string => cells.filter((cell, at) => cell !== '' && roles[at] === role).join(' ');
  const extra = cells.slice(roles.length).find(Boolean) ?? '';
  return { line, extra, names: of('names'), surname: of('surname'), birth: of('birth'), phone: of('phone') };
}

/** Only a comma shows where a whole name's surname ends. The identity does not depend on it. */
function nameOf({ names, surname }: Cells): Pick<IdentityInput, 'surname' | 'givenNames'> {
  const [before = '', after, ...more] = names.split(',').map((part) => part.trim());
  const isSplit = surname === '' && after !== undefined && more.length === 0;
  return isSplit ? { surname: before, givenNames: after } : { surname, givenNames: names };
}

/** The order that the list itself shows: some date fits only this one, and none only the other. */
function findOrder(rows: readonly Cells[]): DateOrder | null {
  const sole = rows.map(({ birth }) => readDateCell(birth)).filter((readings) => readings.length === 1);
  const orders = new Set(sole.flatMap(([only]) => only?.order ?? []));
  return orders.size === 1 ? ([...orders][0] ?? null) : null;
}

function dateFault(cell: string): Fault {
  if (cell === '') return { cause: 'date-missing', cell };
  if (/^(?:19|20)\d\d$/.test(cell)) return { cause: 'date-year-only', cell };
  // A spreadsheet's count of days, which starts in 1900 or in 1904.
  return { cause: /^\d{4,5}(?:[.,]\d+)?$/.test(cell) ? 'date-number' : 'date-invalid', cell };
}

interface Reading {
  readonly answers: ListAnswers;
  readonly shownOrder: DateOrder | null;
  readonly now: number;
  readonly ask: (question: ListQuestion) => void;
}

/** @returns null while it waits for an answer */
function readBirth({ line, birth: cell }: Cells, { answers, shownOrder, now, ask }: Reading): string | Fault | null {
  const readings = readDateCell(cell);
  const [first] = readings;
  if (first === undefined) return dateFault(cell);
  if (readings.length > 1 && shownOrder === null) ask({ kind: 'order', line, cell, readings });
  const date = readings.length === 1 ? first : readings.find(({ order }) => order === (shownOrder ?? answers.order));
  const years = possibleYears(first.year, now);
  if (years.length > 1) ask({ kind: 'year', line, cell, digits: first.year, years });
  const year = years.length === 1 ? years[0] : answers.years?.[first.year];
  return date === undefined || year === undefined ? null : `${year}-${date.month}-${date.day}`;
}

function findIdentityFault(identity: IdentityInput, row: Cells, now: number): Fault | null {
  const name = `${row.names} ${row.surname}`.trim();
  // Normalisation ignores whatever is in brackets, but the slip would show it.
  if (/\d/.test(name)) return { cause: 'name-invalid', cell: name };
  let cause: Fault['cause'] = 'name-damaged';
  try {
    requireWholeName(identity);
    cause = 'name-invalid';
    normalizeIdentity(identity, now);
    return null;
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    if (error.code === 'IDENTITY_DATE_FUTURE') return { cause: 'date-future', cell: row.birth };
    return error.code === 'IDENTITY_DATE_INVALID' ? { cause: 'date-invalid', cell: row.birth } : { cause, cell: name };
  }
}

/** @returns null while it waits for an answer */
function readRow(row: Cells, reading: Reading): ListedPerson | Fault | null {
  const { line } = row;
  const { country = null, cyrillicLanguage } = reading.answers;
  if (row.extra !== '') return { cause: 'extra-cells', cell: row.extra };
  if (row.names + row.surname === '') return { cause: 'name-missing', cell: '' };
  const dateOfBirth = readBirth(row, reading);
  if (dateOfBirth !== null && typeof dateOfBirth !== 'string') return dateOfBirth;
  const isLocal = needsCountry(row.phone);
  if (isLocal) reading.ask({ kind: 'country', line, cell: row.phone });
  if (dateOfBirth === null || (isLocal && country === null)) return null;
  const hasLanguage = cyrillicLanguage !== undefined && /\p{Script=Cyrillic}/u.test(row.names + row.surname);
  const identity = { ...nameOf(row), dateOfBirth, ...(hasLanguage && { cyrillicLanguage }) };
  const number = readPhoneCell(row.phone, country);
  return (
    findIdentityFault(identity, row, reading.now) ??
    ('fault' in number ? { cause: number.fault, cell: row.phone } : { line, identity, phone: number.phone })
  );
}

function readRows(
  rows: readonly Cells[],
  answers: ListAnswers,
  now: number,
): Omit<MemberList, 'layout' | 'needsColumns'> {
  const questions = new Map<string, ListQuestion>();
  const ask = (question: ListQuestion): void => {
    const key = question.kind === 'year' ? question.digits : question.kind;
    if (!questions.has(key)) questions.set(key, question);
  };
  const reading = { answers, shownOrder: findOrder(rows), now, ask };
  const people: ListedPerson[] = [];
  const byKey = new Map<string, ListedPerson[]>();
  const faults: RowFault[] = [];
  for (const row of rows) {
    const read = readRow(row, reading);
    if (read === null) continue;
    const place = { line: row.line, name: `${row.names} ${row.surname}`.trim() };
    if ('cause' in read) {
      faults.push({ ...place, ...read });
      continue;
    }
    const key = personKey(read.identity, now);
    const namesakes = byKey.get(key) ?? [];
    const first = findSamePerson(namesakes, read.phone);
    if (first === undefined) {
      people.push({ ...read, ...(namesakes.length > 0 && { hasNamesake: true }) });
      byKey.set(key, [...namesakes, read]);
    } else faults.push({ ...place, cause: 'duplicate', cell: place.name, firstLine: first.line });
  }
  const isSettled = people.length + faults.length === rows.length;
  return { questions: [...questions.values()], isSettled, people, faults };
}

/** @param now - milliseconds since 1970 */
export function readMemberList(
  text: string,
  answers: ListAnswers,
  now: number,
): MemberList | { readonly fault: ListFault } {
  const table = readTable(text);
  if ('fault' in table) return table;
  const layout = findLayout(table.rows);
  if (layout.body.length === 0) return { fault: 'empty' };
  if (layout.body.length > LIST_PEOPLE_LIMIT) return { fault: 'too-long' };
  const roles = answers.roles ?? (layout.isCertain ? layout.roles : []);
  if (!isUsable(roles)) return { layout, needsColumns: true, questions: [], isSettled: false, people: [], faults: [] };
  const rows = layout.body.map((row) => cellsOf(row, roles));
  return { layout, needsColumns: false, ...readRows(rows, answers, now) };
}
