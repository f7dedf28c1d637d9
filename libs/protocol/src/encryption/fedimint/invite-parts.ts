/**
 * The bytes inside a Fedimint invite: a count, then each part's type, length and content. Numbers are BigSize (BOLT 1).
 * Fedimint's clients skip the types that they do not know.
 */
import { concatBytes, type Bytes } from '@wardkeep/crypto/internal';

export const GUARDIAN_PART = 0;
export const FEDERATION_ID_PART = 1;
export const API_SECRET_PART = 2;
const FEDERATION_ID_BYTES = 32;
/** These first bytes announce a big-endian number of that many bytes. */
const WIDTHS: Readonly<Record<number, number>> = { 253: 2, 254: 4, 255: 8 };

export interface InvitePart {
  readonly type: number;
  readonly content: Uint8Array;
  /** With its type and length. */
  readonly encoded: Uint8Array;
}

/** If the bytes are cut short, `end` lies beyond them. */
export function readNumber(bytes: Uint8Array, at: number): { value: number; end: number } {
  const first = bytes[at] ?? 0;
  const end = at + 1 + (WIDTHS[first] ?? 0);
  return {
    value: end === at + 1 ? first : bytes.subarray(at + 1, end).reduce((sum, byte) => sum * 256 + byte, 0),
    end,
  };
}

/** Null unless the bytes are exactly one list of parts, with a guardian and the federation's ID among them. */
export function findParts(bytes: Uint8Array): InvitePart[] | null {
  const count = readNumber(bytes, 0);
  const parts: InvitePart[] = [];
  let at = count.end;
  while (parts.length < count.value && at <= bytes.length) {
    const type = readNumber(bytes, at);
    const length = readNumber(bytes, type.end);
    if (type.value === FEDERATION_ID_PART && length.value !== FEDERATION_ID_BYTES) return null;
    const end = length.end + length.value;
    parts.push({ type: type.value, content: bytes.subarray(length.end, end), encoded: bytes.subarray(at, end) });
    at = end;
  }
  const has = (type: number): boolean => parts.some((part) => part.type === type);
  return at === bytes.length && has(GUARDIAN_PART) && has(FEDERATION_ID_PART) ? parts : null;
}

/** @param parts - fewer than 65,536 */
export function encodeParts(parts: readonly InvitePart[]): Bytes {
  const count = parts.length < 253 ? [parts.length] : [253, parts.length >> 8, parts.length & 0xff];
  return concatBytes(Uint8Array.from(count), ...parts.map(({ encoded }) => encoded));
}
