/** Splits a pasted or uploaded list into rows and cells. */
import { findDocumentFormat, findText, plainText } from '@wardkeep/protocol/internal';
import Papa from 'papaparse';
import { isDateCell } from './birth-date-cell.js';

/** Of a file in bytes, and of pasted text in characters. */
export const LIST_SIZE_LIMIT = 1024 * 1024;
/** Rows that are not empty. A title and a header may come on top. */
export const LIST_PEOPLE_LIMIT = 2000;
export const LIST_COLUMN_LIMIT = 100;
/** How many rows are searched for a header. */
export const TOP_ROWS = 20;

/** Why nothing of a list can be read. */
export type ListFault = 'empty' | 'too-large' | 'too-long' | 'too-wide' | 'workbook' | 'document' | 'encoding';

export interface Row {
  /** From 1, as an editor counts. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** In the order of preference, if they split a list equally well. */
const DELIMITERS = ['\t', ';', ',', '|'];
/** A cell may have several lines, so this only spares the parser a list that is far too long. */
const MOST_LINES = 5 * LIST_PEOPLE_LIMIT;
/** Enough characters to tell the delimiter. */
const SAMPLE = 20_000;
/** The first bytes of a zip archive (.xlsx, .ods, .numbers) and of an .xls file. */
const WORKBOOK_STARTS = [
  [0x50, 0x4b, 0x03, 0x04],
  [0xd0, 0xcf, 0x11, 0xe0],
];

export function decodeList(bytes: Uint8Array): { readonly text: string } | { readonly fault: ListFault } {
  if (WORKBOOK_STARTS.some((start) => start.every((byte, at) => bytes[at] === byte))) return { fault: 'workbook' };
  if (bytes.length > LIST_SIZE_LIMIT) return { fault: 'too-large' };
  const text = findText(bytes);
  return text === null || text.includes('\0') ? { fault: 'encoding' } : { text };
}

/** Also drops what keeps a cell from becoming a number or a formula: `'0712…` and `="0712…"`. */
const plainCell = (cell: string): string =>
  plainText(cell.replace(/[\u200B\u200E\u200F\uFEFF]/g, ''))
    .replace(/\s+/g, ' ')
    .replace(/^="(.*)"$/, '$1')
    .replace(/^'(?=[\d=+@-])/, '');

const split = (text: string, delimiter: string): Papa.ParseResult<string[]> =>
  Papa.parse<string[]>(text, { delimiter, newline: '\n' });

/** A stray quotation mark makes one cell of the lines that follow it. Each line is then read alone, so that it costs no other. */
function splitRecords(text: string, delimiter: string): string[][] {
  const { data, errors } = split(text, delimiter);
  const holdsRow = (cell: string, _: number, cells: readonly string[]): boolean => {
    const parts = cell.includes('\n') ? cell.split(delimiter) : [];
    return parts.length >= cells.length && parts.some((part) => part.split('\n').some(isDateCell));
  };
  if (errors.length === 0 && !data.some((cells) => cells.some(holdsRow))) return data;
  return text.split('\n').map((line) => {
    const alone = line.includes('"') ? split(line, delimiter) : null;
    return alone?.errors.length === 0 ? (alone.data[0] ?? []) : line.replaceAll('"', '').split(delimiter);
  });
}

/** Names and dates contain commas too, so the delimiter is the one that leaves the most dates alone in a cell. */
function findDelimiter(text: string): string {
  const sample = text.trimStart().slice(0, SAMPLE);
  const scored = DELIMITERS.map((delimiter) => {
    const rows = splitRecords(sample, delimiter).filter((cells) => cells.length > 1);
    const dated = rows.filter((cells) => cells.some((cell) => isDateCell(plainCell(cell))));
    return { delimiter, dated: dated.length, rows: rows.length };
  });
  return scored.reduce((best, each) => ((each.dated - best.dated || each.rows - best.rows) > 0 ? each : best))
    .delimiter;
}

/** @returns the rows that are not empty */
export function readTable(pasted: string): { readonly rows: readonly Row[] } | { readonly fault: ListFault } {
  if (pasted.length > LIST_SIZE_LIMIT) return { fault: 'too-large' };
  if (findDocumentFormat(pasted) !== null) return { fault: 'document' };
  const whole = pasted.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const [declaration = '', declared] = /^"?sep=([\t;,|]).*/i.exec(whole) ?? [];
  const text = whole.slice(declaration.length);
  if (text.split('\n').filter((each) => /[^\s,;|]/.test(each)).length > MOST_LINES) return { fault: 'too-long' };
  const rows: Row[] = [];
  let line = 1;
  for (const record of splitRecords(text, declared ?? findDelimiter(text))) {
    if (record.slice(LIST_COLUMN_LIMIT).join('').trim() !== '') return { fault: 'too-wide' };
    const cells = record.slice(0, LIST_COLUMN_LIMIT).map((cell) => (cell === '' ? cell : plainCell(cell)));
    if (cells.some(Boolean)) rows.push({ line, cells });
    if (rows.length > LIST_PEOPLE_LIMIT + TOP_ROWS) return { fault: 'too-long' };
    line += record.join('').split('\n').length;
  }
  return rows.length === 0 ? { fault: 'empty' } : { rows };
}
