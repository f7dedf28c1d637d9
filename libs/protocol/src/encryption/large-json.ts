/** Parses JSON that holds megabytes of base64url, without making strings of them. */
import { decodeLargeBase64url, fromUtf8 } from '@wardkeep/crypto/internal';

const LONG_BYTES = 64 * 1024;
const [QUOTE, BACKSLASH] = [0x22, 0x5c];
/** Begins the string that stands in for a long one. JSON has no other spelling of this character. */
const MARK = '\\u0000';

/** The ranges of the long strings that have no escape, without their quotes. */
function findLongStrings(json: Uint8Array): [start: number, end: number][] {
  const found: [number, number][] = [];
  if (json.length < LONG_BYTES) return found;
  for (let start = json.indexOf(QUOTE) + 1; start > 0;) {
    let end = start;
    let hasEscape = false;
    for (; end < json.length && json[end] !== QUOTE; end++)
      if (json[end] === BACKSLASH) [hasEscape, end] = [true, end + 1];
    if (!hasEscape && end < json.length && end - start >= LONG_BYTES) found.push([start, end]);
    start = json.indexOf(QUOTE, end + 1) + 1;
  }
  return found;
}

/**
 * Like `JSON.parse` for UTF-8, except that a long string under a binary member comes decoded, as a `Uint8Array`. Short ones stay
 * strings, so the caller must accept both.
 *
 * @param isBinary - whether the member with this name, or the element with this index, holds base64url
 * @throws SyntaxError, which may quote the input; CryptoError BYTES_MALFORMED
 */
export function parseLargeJson(json: Uint8Array, isBinary: (key: string) => boolean): unknown {
  const ranges = findLongStrings(json);
  const around = [0, ...ranges.map(([, end]) => end)].map((from, at) => fromUtf8(json.subarray(from, ranges[at]?.[0])));
  if (ranges.length === 0) return JSON.parse(around.join(''));
  if (around.some((text) => text.includes(MARK))) return JSON.parse(fromUtf8(json));
  let decoded = 0;
  const outline = around.reduce((text, next, at) => `${text}${MARK}${String(at - 1)}${next}`);
  const value: unknown = JSON.parse(outline, (key, each: unknown) => {
    const range = typeof each === 'string' && each.startsWith('\0') ? ranges[Number(each.slice(1))] : undefined;
    if (range === undefined || !isBinary(key)) return each;
    decoded++;
    return decodeLargeBase64url(json.subarray(...range));
  });
  return decoded === ranges.length ? value : JSON.parse(fromUtf8(json));
}
