/**
 * The lines of a sheet: up to 16 bytes each in bech32m (BIP-350), whose checksum detects any four wrong characters. The
 * prefix is not printed. It encodes the set, sheet and line, so a misplaced line fails its checksum too.
 */
import { CryptoError, decodeBech32m, encodeBech32m, encodeHex, type Bytes } from '@wardkeep/crypto/internal';
import { toAsciiDigits } from '../../input/digits.js';
import { foldLookalikes } from '../../input/lookalikes.js';

/** Bytes of a full line. */
export const LINE_BYTES = 16;
const CHECKSUM_CHARACTERS = 6;

export interface LinePlace {
  /** Counted from 1 at the top of the sheet. */
  readonly line: number;
  /** The set's id. Omitted for the first line, which contains it. */
  readonly id?: Uint8Array;
  /** Omitted for lines that are common to all sheets. */
  readonly sheet?: number;
}

const prefixOf = ({ line, id = new Uint8Array(), sheet = 0 }: LinePlace): string =>
  `wk${line}.${encodeHex(id)}.${sheet}`;

/** @returns 32 characters for a full line */
export function writeLine(place: LinePlace, bytes: Uint8Array): string {
  const prefix = prefixOf(place);
  return encodeBech32m(prefix, bytes)
    .slice(prefix.length + 1)
    .toUpperCase();
}

/**
 * Parses a typed line. Spaces, case, look-alike characters and a leading line number are tolerated.
 *
 * @param length - the expected number of bytes
 * @returns null if it is not a valid line for this position
 */
export function readLine(place: LinePlace, typed: string, length = LINE_BYTES): Bytes | null {
  const letters = foldLookalikes(
    toAsciiDigits(typed)
      .toLowerCase()
      .replace(/[^a-z0-9]/g, ''),
  );
  const data = letters.slice(-(Math.ceil((length * 8) / 5) + CHECKSUM_CHARACTERS));
  const prefix = prefixOf(place);
  try {
    const bytes = decodeBech32m(prefix, `${prefix}1${data}`);
    return bytes.length === length ? bytes : null;
  } catch (error) {
    if (error instanceof CryptoError) return null;
    throw error;
  }
}
