/** The layers around a share file's lines: age encryption, its armor, and whatever an editor or a shell has added. */
import {
  AGE_FIRST_LINE,
  concatBytes,
  dearmorAge,
  encryptAge,
  isAgeFile,
  isArmoredAge,
  utf8,
  type Chunks,
} from '@wardkeep/crypto/internal';
import { normalizePassphrase, passphraseForms } from '../input/passphrase.js';
import { encodingOf } from '../input/text-file.js';

/** Enough to detect the file type after a few blank lines. */
const FIRST_BYTES = 128;
const BYTE_ORDER_MARK = [0xef, 0xbb, 0xbf];
const WHITE_SPACE: ReadonlySet<number> = new Set([0x09, 0x0a, 0x0d, 0x20]);
const PLAIN_START = utf8('{"wardkeep":"share-file"');

interface Container {
  readonly kind: 'encrypted' | 'plain' | 'truncated' | 'unknown';
  /** A binary age file, or UTF-8 lines. */
  readonly content: Chunks;
}

/** Detects a share file's type, and removes a byte order mark, UTF-16, leading white space and armor. */
export async function openContainer(file: Chunks | Uint8Array): Promise<Container> {
  const { start, rest } = await peek(file instanceof Uint8Array ? oneChunk(file) : file);
  // Windows PowerShell writes redirected output as UTF-16.
  const encoding = encodingOf(start);
  const text = encoding === 'utf-8' ? { start, rest } : await peek(toUtf8(joined(start, rest), encoding));
  let from = startsWith(text.start, BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length : 0;
  while (WHITE_SPACE.has(text.start[from] ?? 0)) from++;
  const first = text.start.subarray(from);
  const content = joined(first, text.rest);
  if (isArmoredAge(first)) return { kind: 'encrypted', content: dearmorAge(content) };
  if (isAgeFile(first)) return { kind: 'encrypted', content };
  if (startsWith(first, PLAIN_START)) return { kind: 'plain', content };
  const isCutOff = startsWith(PLAIN_START, first) || startsWith(AGE_FIRST_LINE, first);
  return { kind: isCutOff ? 'truncated' : 'unknown', content };
}

/**
 * Encrypts a share file under the typed form of a passphrase.
 *
 * @param workFactor - as for `encryptAge`
 */
export function encryptShareFile(plain: Chunks, passphrase: string, workFactor?: number): AsyncGenerator<Uint8Array> {
  // A stored schedule may have a passphrase of white space only, which must not become empty.
  return encryptAge(plain, normalizePassphrase(passphrase) || passphrase, workFactor);
}

/**
 * The passphrases to try on a share file. Some files are encrypted under a passphrase that ends in the line end of
 * `echo` or of a blank line, which nobody can type. Others are encrypted under only the first line of a paste.
 */
export function passphrasesToTry(readings: readonly string[]): string[] {
  const [entered = ''] = readings;
  const typed = normalizePassphrase(entered);
  const firstLine = /^[^\r\n]+/.exec(entered) ?? [];
  return [...new Set([...readings.flatMap(passphraseForms), `${typed}\n`, `${typed}\r\n`, ...firstLine])];
}

const startsWith = (bytes: Uint8Array, start: Uint8Array | readonly number[]): boolean =>
  start.every((byte, at) => byte === bytes[at]);

/** Reads at least `length` bytes of a stream, if it has them. `whole` replaces the stream, and begins with those bytes. */
export async function peekAt(file: Chunks, length = FIRST_BYTES): Promise<{ start: Uint8Array; whole: Chunks }> {
  const { start, rest } = await peek(file, length);
  return { start, whole: joined(start, rest) };
}

async function* oneChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(bytes);
}

async function peek(
  file: Chunks,
  length = FIRST_BYTES,
): Promise<{ start: Uint8Array; rest: AsyncIterator<Uint8Array> }> {
  const rest = file[Symbol.asyncIterator]();
  let start: Uint8Array = new Uint8Array();
  while (start.length < length) {
    const next = await rest.next();
    if (next.done === true) break;
    start = concatBytes(start, next.value);
  }
  return { start, rest };
}

async function* joined(start: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  try {
    yield start;
    for (let next = await rest.next(); next.done !== true; next = await rest.next()) yield next.value;
  } finally {
    await rest.return?.();
  }
}

async function* toUtf8(chunks: Chunks, encoding: string): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder(encoding);
  for await (const chunk of chunks) yield utf8(decoder.decode(chunk, { stream: true }));
}
