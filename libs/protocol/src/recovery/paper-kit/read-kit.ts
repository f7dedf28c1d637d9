/** Reassembles a split kit from scanned or typed sheets, in any order. */
import {
  combineShards,
  concatBytes,
  CryptoError,
  equalBytes,
  openAead,
  sha256,
  type Bytes,
} from '@wardkeep/crypto/internal';
import { inflateSync } from 'fflate/browser';
import { KitError } from './paper-kit.js';
import { LINE_BYTES, readLine } from './kit-line.js';
import {
  CODE_MARK,
  encodeSetParameters,
  ID_BYTES,
  MAX_SHEETS,
  MAX_UNPACKED_BYTES,
  OWN_LINES,
  SHEET_VERSION,
  wordsOfSet,
} from './split-kit.js';

/** The data read so far from one set of sheets. */
export interface KitRead {
  readonly id: Bytes;
  readonly words: readonly string[];
  readonly needed: number;
  readonly count: number;
  /** Length in bytes of the ciphertext, which is on every sheet. */
  readonly length: number;
  /** Shares of the key, by sheet number. */
  readonly parts: ReadonlyMap<number, Bytes>;
  /** The ciphertext's lines, by line number. */
  readonly common: ReadonlyMap<number, Bytes>;
}

export interface TypedKitLines {
  /** Includes all lines before the wrong one; null until some sheet's own lines are valid. */
  readonly read: KitRead | null;
  /** The first line that is mistyped, truncated or from another sheet. */
  readonly wrongLine: number | null;
  /** The sheet's number, once its own lines are valid. */
  readonly sheet: number | null;
}

export const linesOnSheet = ({ length }: Pick<KitRead, 'length'>): number => OWN_LINES + Math.ceil(length / LINE_BYTES);

/** The first common line that is still unread; null if there is none. */
export function missingLine(read: KitRead): number | null {
  for (let line = OWN_LINES + 1; line <= linesOnSheet(read); line += 1) if (!read.common.has(line)) return line;
  return null;
}

/**
 * Adds a scanned code.
 *
 * @param before - the data read so far; null at the start
 * @throws KitError KIT_NOT_A_SHEET; KIT_OTHER_SET for a sheet from another split
 */
export function readKitCode(before: KitRead | null, code: string): KitRead {
  const [mark, first, ...lines] = code.trim().toUpperCase().split('/');
  const { read, wrongLine } = mark === CODE_MARK ? readLines(before, lines, Number(first)) : NOTHING;
  if (read === null || wrongLine !== null) throw new KitError('KIT_NOT_A_SHEET', 'code is not from a kit sheet');
  return read;
}

/**
 * Adds the typed lines of one sheet, starting at its first line. Once the common lines are known, a sheet's own lines
 * suffice.
 *
 * @param before - the data read from other sheets; null at the start
 * @throws KitError KIT_NOT_A_SHEET for a later version, KIT_OTHER_SET
 */
export function readKitLines(before: KitRead | null, typed: string): TypedKitLines {
  const lines = typed.split('\n').filter((line) => line.trim() !== '');
  return lines.length === 0 ? { ...NOTHING, read: before } : readLines(before, lines, OWN_LINES + 1);
}

const NOTHING: TypedKitLines = Object.freeze({ read: null, wrongLine: null, sheet: null });

function readLines(before: KitRead | null, lines: readonly string[], first: number): TypedKitLines {
  const wrong = (line: number): TypedKitLines => ({ read: before, wrongLine: line, sheet: null });
  const [top = '', ...rest] = lines;
  const head = readLine({ line: 1 }, top);
  if (head === null) return wrong(1);
  const { sheet, ...set } = readHead(head);
  if (before !== null && !equalBytes(before.id, set.id)) {
    const words = wordsOfSet(set.id).join(' ');
    throw new KitError('KIT_OTHER_SET', `sheet ${sheet} belongs to another set, “${words}”`, { sheet });
  }
  const own = [head.slice(LINE_BYTES - 1)];
  for (let line = 2; line <= OWN_LINES; line += 1) {
    const bytes = readLine({ line, id: set.id, sheet }, rest[line - 2] ?? '');
    if (bytes === null) return wrong(line);
    own.push(bytes);
  }
  const common = new Map(before?.common);
  const parts = new Map(before?.parts).set(sheet, concatBytes(...own));
  const read = { ...set, parts, common };
  for (const [at, text] of rest.slice(OWN_LINES - 1).entries()) {
    const line = first + at;
    const length = Math.min(LINE_BYTES, set.length - (line - OWN_LINES - 1) * LINE_BYTES);
    const bytes = length > 0 ? readLine({ line, id: set.id }, text, length) : null;
    if (bytes === null) return { read, wrongLine: line, sheet };
    common.set(line, bytes);
  }
  return { read, wrongLine: null, sheet };
}

/** Parses the first line: the set's parameters, the sheet number, the set's id and the key share's first byte. */
function readHead(head: Bytes): Omit<KitRead, 'parts' | 'common'> & { readonly sheet: number } {
  const [version = 0, needed = 0, count = 0, high = 0, low = 0, sheet = 0] = head;
  if (version !== SHEET_VERSION) {
    throw new KitError('KIT_NOT_A_SHEET', `sheet must be of version ${SHEET_VERSION}, got ${version}`);
  }
  if (needed < 2 || needed > count || count > MAX_SHEETS || sheet < 1 || sheet > count) {
    throw new KitError('KIT_NOT_A_SHEET', 'sheet has an impossible number or threshold');
  }
  const id = head.slice(6, 6 + ID_BYTES);
  return { id, words: wordsOfSet(id), needed, count, length: (high << 8) | low, sheet };
}

/** Sheet combinations to try, at about a millisecond each. Enough for three altered sheets at any threshold. */
const MAX_COMBINATIONS = 600;

export interface OpenedKit {
  /** The original bytes. */
  readonly kit: Bytes;
  /** Sheets that are inconsistent with the others. */
  readonly altered: readonly number[];
}

/**
 * Reassembles the kit. Altered sheets are tolerated if enough others are valid.
 *
 * @throws KitError KIT_SHEETS_TOO_FEW, KIT_LINES_MISSING; KIT_LINES_ALTERED if the common lines do not match the set's
 *   id; KIT_ALTERED if every line is valid but no combination of sheets decrypts
 */
export async function openKit(read: KitRead): Promise<OpenedKit> {
  const { needed, count, parts } = read;
  const sheets = [...parts.keys()].toSorted((a, b) => a - b);
  if (sheets.length < needed) {
    const got = `got ${sheets.join(', ')}`;
    throw new KitError('KIT_SHEETS_TOO_FEW', `kit needs ${needed} of its ${count} sheets, ${got}`);
  }
  const sealed = sealedOf(read);
  let left = MAX_COMBINATIONS;
  for (const chosen of combinations(sheets, needed)) {
    const packed = await openWith(chosen, read, sealed);
    if (packed !== null) {
      const altered = await findAltered(chosen, read, sealed);
      return { kit: unpack(packed), altered };
    }
    left -= 1;
    if (left === 0) break;
  }
  throw new KitError('KIT_ALTERED', `sheets ${sheets.join(', ')} are inconsistent: one of them was altered`);
}

function unpack(packed: Bytes): Bytes {
  try {
    // Deflate expands at most 1,032 times, so the largest set of sheets gives 8 MiB.
    const kit = inflateSync(packed);
    if (packed.length > 0 && kit.length <= MAX_UNPACKED_BYTES) return new Uint8Array(kit);
  } catch {
    // Thrown only for invalid deflate data.
  }
  throw new KitError('KIT_NOT_A_SHEET', 'sheets do not contain a kit of this version');
}

/** Joins the common lines into the ciphertext and checks it against the set's id. */
function sealedOf(read: KitRead): Bytes {
  const line = missingLine(read);
  if (line !== null) throw new KitError('KIT_LINES_MISSING', `line ${line} was not read yet`, { line });
  // A sheet with an altered length may have added surplus lines.
  const lines = [...read.common].filter(([at]) => at <= linesOnSheet(read)).toSorted(([a], [b]) => a - b);
  const sealed = concatBytes(...lines.map(([, bytes]) => bytes));
  if (!equalBytes(sha256(sealed).slice(0, ID_BYTES), read.id))
    throw new KitError('KIT_LINES_ALTERED', `lines from ${OWN_LINES + 1} onwards do not belong to this set`);
  return sealed;
}

/** Yields all subsets of a size in colexicographic order, so that few are tried when few sheets are altered. */
function* combinations(sheets: readonly number[], size: number): Generator<readonly number[]> {
  if (size === 0) yield [];
  else
    for (const [at, last] of [...sheets.entries()].slice(size - 1))
      for (const others of combinations(sheets.slice(0, at), size - 1)) yield [...others, last];
}

/** @returns null if these sheets' shares do not give a key that passes the AEAD tag */
async function openWith(
  sheets: readonly number[],
  { needed, count, length, parts }: KitRead,
  sealed: Bytes,
): Promise<Bytes | null> {
  try {
    const key = await combineShards(sheets.map((sheet) => parts.get(sheet) ?? new Uint8Array()));
    const packed = openAead(key, sealed, encodeSetParameters(needed, count, length));
    key.fill(0);
    return packed;
  } catch (error) {
    if (error instanceof CryptoError) return null;
    throw error;
  }
}

/** Finds the sheets that cannot replace a member of a valid combination. */
async function findAltered(fitting: readonly number[], read: KitRead, sealed: Bytes): Promise<readonly number[]> {
  const altered: number[] = [];
  for (const sheet of [...read.parts.keys()].toSorted((a, b) => a - b)) {
    if (fitting.includes(sheet)) continue;
    if ((await openWith([...fitting.slice(1), sheet], read, sealed)) === null) altered.push(sheet);
  }
  return altered;
}
