/** Reads share files, treating their content as untrusted (docs/protocol/share-files.md). */
import {
  type Chunks,
  concatBytes,
  decodeBase64url,
  discardBytes,
  encodeBase64url,
  GrowingBytes,
  runningSha256,
  SecretBytes,
} from '@wardkeep/crypto/internal';
import type { z } from 'zod';
import { isEarlyExport, unrestorableExport } from '../early-recognition/early-export.js';
import { parseLargeJson } from '../encryption/large-json.js';
import { ProtocolError } from '../errors.js';
import {
  SHARE_FILE_FORMAT,
  shareFileEnd,
  shareFileHeader,
  shareFileKey,
  shareFileTable,
  type ShareFileHeader,
} from './header.js';
import type { ShareCell } from './write-share-file.js';
import { openContainer } from './container.js';
import { rootKeyFingerprint } from './rescue-sheet.js';
import { decryptShareFile, isSheetKey, type ShareFileSecret } from './unlock.js';

/** A row and its table. All rows of a table share one `table` object. */
export interface ShareRow {
  readonly table: SharedTable;
  readonly cells: readonly ShareCell[];
}

/** A table as a share file describes it. */
export interface SharedTable {
  readonly name: string;
  readonly columns: readonly string[];
  /** Whether each column holds bytes. */
  readonly areBlobs: readonly boolean[];
}

/** A share file whose header and root key have been read. */
export interface OpenShareFile {
  readonly header: ShareFileHeader;
  /** The caller wipes it. */
  readonly rootKey: SecretBytes;
  /**
   * Yields each row once, in constant memory. The file's integrity is known only once the generator finishes.
   *
   * @throws ProtocolError SHARE_FILE_TRUNCATED, SHARE_FILE_ALTERED
   */
  readonly rows: AsyncGenerator<ShareRow>;
}

/**
 * Opens a share file: plain, encrypted, or encrypted and armored.
 *
 * @param secret - a passphrase as typed, or several readings of it, the likeliest first; a rescue sheet; null to try without either
 * @param options - `acceptsEarlyExport` also accepts an early-format export
 * @throws ProtocolError SHARE_FILE_EARLY_FORMAT, PASSPHRASE_MISSING, PASSPHRASE_WRONG, RESCUE_SHEET_MISSING, RESCUE_SHEET_WRONG,
 *   SHARE_FILE_FORGED, SHARE_FILE_UNKNOWN, SHARE_FILE_NEWER, SHARE_FILE_TRUNCATED, SHARE_FILE_ALTERED; or any error of the stream
 */
export async function openShareFile(
  file: Chunks,
  secret: ShareFileSecret,
  options: { readonly acceptsEarlyExport?: boolean } = {},
): Promise<OpenShareFile> {
  return readStart(await openLines(file, secret), secret, options.acceptsEarlyExport === true);
}

/**
 * Opens only a file's first chunk, which shows that the secret fits and says nothing about the rest.
 *
 * @param file - the file, or its first `SHARE_FILE_START_BYTES`
 * @throws ProtocolError as {@link openShareFile} does
 */
export async function readShareFileHeader(
  file: Chunks | Uint8Array,
  secret: ShareFileSecret,
): Promise<ShareFileHeader> {
  const lines = await openLines(file, secret);
  try {
    const { header, rootKey } = await readStart(lines, secret, false);
    rootKey.wipe();
    return header;
  } finally {
    await lines.return(undefined);
  }
}

async function openLines(file: Chunks | Uint8Array, secret: ShareFileSecret): Promise<AsyncGenerator<Uint8Array>> {
  const { kind, content } = await openContainer(file);
  if (kind === 'truncated') throw truncated();
  if (kind === 'unknown') throw unknown();
  return kind === 'plain' ? asWritten(linesOf(content)) : linesOf(decryptShareFile(content, secret));
}

async function readStart(
  lines: AsyncGenerator<Uint8Array>,
  secret: ShareFileSecret,
  acceptsEarlyExport: boolean,
): Promise<OpenShareFile> {
  const first = await nextLine(lines);
  const header = headerOf(first);
  if (isEarlyExport(header) && !acceptsEarlyExport) throw unrestorableExport();
  const key = await nextLine(lines);
  const rootKey = SecretBytes.from(decodeBase64url(readLine(key, shareFileKey).rootKey));
  // Anyone who knows a sheet's recipient can write a file that the sheet opens.
  if (isSheetKey(secret) && secret.fingerprint !== undefined && secret.fingerprint !== rootKeyFingerprint(rootKey)) {
    rootKey.wipe();
    throw forged();
  }
  return { header, rootKey, rows: rowsOf(lines, [first, key]) };
}

async function nextLine(lines: AsyncGenerator<Uint8Array>): Promise<Uint8Array> {
  const next = await lines.next();
  if (next.done === true) throw truncated();
  return new Uint8Array(next.value);
}

function headerOf(bytes: Uint8Array): ShareFileHeader {
  const { format } = readLine(bytes, shareFileHeader.pick({ format: true }).loose());
  if (format > SHARE_FILE_FORMAT && !isEarlyExport({ format })) {
    const todo = 'update this software';
    throw new ProtocolError(
      'SHARE_FILE_NEWER',
      `share file has format ${format}, but only format 1 is supported: ${todo}`,
    );
  }
  return readLine(bytes, shareFileHeader);
}

async function* rowsOf(lines: AsyncGenerator<Uint8Array>, before: readonly Uint8Array[]): AsyncGenerator<ShareRow> {
  const digest = runningSha256();
  for (const line of before) digest.update(line);
  let table: SharedTable | null = null;
  let rows = 0;
  for await (const line of lines) {
    const value = parse(line, table?.areBlobs);
    if (Array.isArray(value)) {
      if (table === null) throw altered();
      rows++;
      yield { table, cells: cellsOf(value, table) };
    } else {
      const end = shareFileEnd.safeParse(value);
      if (end.success) {
        const isIntact = end.data.rows === rows && end.data.digest === encodeBase64url(digest.digest());
        if (!isIntact || (await lines.next()).done !== true) throw altered();
        return;
      }
      table = tableOf(check(value, shareFileTable));
    }
    digest.update(line);
  }
  throw truncated();
}

function tableOf({ table: name, columns }: z.infer<typeof shareFileTable>): SharedTable {
  const areBlobs = Object.values(columns).map((kind) => kind.startsWith('blob'));
  return { name, columns: Object.keys(columns), areBlobs };
}

function cellsOf(values: readonly unknown[], { columns, areBlobs }: SharedTable): ShareCell[] {
  if (values.length !== columns.length) throw altered();
  return values.map((value, at) => {
    if (value === null || typeof value === 'number' || value instanceof Uint8Array) return value;
    if (typeof value !== 'string') throw altered();
    return areBlobs[at] === true ? bytesOf(value) : value;
  });
}

function bytesOf(text: string): Uint8Array {
  try {
    return decodeBase64url(text);
  } catch (cause) {
    throw altered(cause);
  }
}

const readLine = <S extends z.ZodType>(line: Uint8Array, schema: S): z.infer<S> => check(parse(line), schema);

function check<S extends z.ZodType>(value: unknown, schema: S): z.infer<S> {
  const parsed = schema.safeParse(value);
  if (!parsed.success) throw altered(parsed.error);
  return parsed.data;
}

/** Far more than any table has columns. A parsed value takes many times the memory of its text. */
const MAX_LINE_VALUES = 65_536;
const [QUOTE, BACKSLASH, COMMA, OPEN_LIST, OPEN_OBJECT] = [0x22, 0x5c, 0x2c, 0x5b, 0x7b];

/** Counts the commas and opening brackets outside strings, which bounds both the width and the depth of a line. */
function hasTooManyValues(line: Uint8Array): boolean {
  if (line.length <= MAX_LINE_VALUES) return false;
  let values = 0;
  let isInString = false;
  for (let at = 0; at < line.length && values <= MAX_LINE_VALUES; at++) {
    const byte = line[at];
    if (byte === BACKSLASH) at++;
    else if (byte === QUOTE) isInString = !isInString;
    else if (!isInString && (byte === COMMA || byte === OPEN_LIST || byte === OPEN_OBJECT)) values++;
  }
  return values > MAX_LINE_VALUES;
}

const withoutByteOrderMark = (line: Uint8Array): Uint8Array =>
  line[0] === 0xef && line[1] === 0xbb && line[2] === 0xbf ? line.subarray(3) : line;

function parse(line: Uint8Array, areBlobs: readonly boolean[] = []): unknown {
  if (hasTooManyValues(line))
    throw new ProtocolError('SHARE_FILE_ALTERED', 'share file has a line with too many values: use another copy');
  try {
    return parseLargeJson(withoutByteOrderMark(line), (column) => areBlobs[Number(column)] === true);
  } catch {
    // Omit the cause, which would quote the line.
    throw altered();
  }
}

const unknown = (): ProtocolError =>
  new ProtocolError('SHARE_FILE_UNKNOWN', 'this is not a share file: choose a .wkshare file created by a guardian');
const forged = (): ProtocolError =>
  new ProtocolError(
    'SHARE_FILE_FORGED',
    "share file does not match the rescue sheet's check code, so this guardian's node did not write it: use another copy",
  );
const truncated = (): ProtocolError =>
  new ProtocolError('SHARE_FILE_TRUNCATED', 'share file is truncated: copy it again from its source');
const altered = (cause?: unknown): ProtocolError =>
  new ProtocolError('SHARE_FILE_ALTERED', 'share file was altered after it was made: use another copy', { cause });

const LINE_FEED = 0x0a;
/** Twice the size of the largest payload's line. It bounds the memory that an untrusted file can use. */
const MAX_LINE_BYTES = 64 * 1024 * 1024;

/**
 * Yields each line with its line feed. It is valid until the next is read. An unterminated last line is dropped.
 *
 * @throws ProtocolError SHARE_FILE_ALTERED if a line is longer than the writer can produce
 */
async function* linesOf(chunks: Chunks): AsyncGenerator<Uint8Array> {
  let begun = new GrowingBytes();
  for await (const chunk of chunks) {
    let from = 0;
    for (let at = chunk.indexOf(LINE_FEED); at >= 0; at = chunk.indexOf(LINE_FEED, from)) {
      const end = chunk.subarray(from, at + 1);
      from = at + 1;
      if (begun.length === 0) yield end;
      else {
        begun.append(end);
        yield begun.bytes;
        discardBytes(begun.bytes);
        begun = new GrowingBytes();
      }
    }
    begun.append(chunk.subarray(from));
    if (begun.length > MAX_LINE_BYTES)
      throw new ProtocolError('SHARE_FILE_ALTERED', 'share file has a line that is too long');
  }
}

const TRAILING = new Set([0x0d, 0x20]);

/**
 * Undoes what an editor or a text-mode transfer does to an unencrypted file: Windows line ends, trailing spaces and blank lines. The
 * writer produces none of these, and the digest at the end still covers every line.
 */
async function* asWritten(lines: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const line of lines) {
    let end = line.length - 1;
    while (end > 0 && TRAILING.has(line[end - 1] ?? 0)) end--;
    if (end === 0) continue;
    yield end === line.length - 1 ? line : concatBytes(line.subarray(0, end), Uint8Array.of(LINE_FEED));
  }
}
