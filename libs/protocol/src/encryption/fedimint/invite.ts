/** Checks Fedimint's two forms of invite code (docs/protocol/fedimint-wallet.md). */
import { CryptoError, decodeBech32m } from '@wardkeep/crypto/internal';

const BASE32_INVITE = /^fedimint([0-9a-v]{1,8184})$/;
const [GUARDIAN_PART, FEDERATION_ID_PART] = [0, 1];
const FEDERATION_ID_BYTES = 32;
/** BigSize (BOLT 1): these first bytes announce a big-endian number of that many bytes. */
const WIDTHS: Readonly<Record<number, number>> = { 253: 2, 254: 4, 255: 8 };

/** Fedimint uses the base32hex alphabet of RFC 4648, but puts the least significant bits first. */
function decodeBase32(digits: string): number[] {
  const digitAt = (at: number): number => Number.parseInt(digits[at] ?? '0', 32);
  return Array.from({ length: Math.floor((digits.length * 5) / 8) }, (_, index) => {
    const at = Math.floor((index * 8) / 5);
    return ((digitAt(at) | (digitAt(at + 1) << 5) | (digitAt(at + 2) << 10)) >> ((index * 8) % 5)) & 0xff;
  });
}

/** Whether the bytes are exactly one list of parts, with a guardian and the federation's ID among them. */
function isComplete(bytes: readonly number[]): boolean {
  let at = 0;
  const readNumber = (): number => {
    const first = bytes[at] ?? 0;
    const width = WIDTHS[first] ?? 0;
    at += 1 + width;
    return width === 0 ? first : bytes.slice(at - width, at).reduce((sum, byte) => sum * 256 + byte, 0);
  };
  const types = new Set<number>();
  for (let left = readNumber(); left > 0 && at <= bytes.length; left--) {
    const [type, length] = [readNumber(), readNumber()];
    if (type === FEDERATION_ID_PART && length !== FEDERATION_ID_BYTES) return false;
    types.add(type);
    at += length;
  }
  return at === bytes.length && types.has(GUARDIAN_PART) && types.has(FEDERATION_ID_PART);
}

/**
 * Only the `fed1…` form has a checksum. In the `fedimint…` form this finds truncation, but few wrong characters.
 *
 * @param code - in lower case
 */
export function isFedimintInvite(code: string): boolean {
  const digits = BASE32_INVITE.exec(code)?.[1];
  if (digits !== undefined) return isComplete(decodeBase32(digits));
  try {
    return /^[a-z0-9]+$/.test(code) && decodeBech32m('fed1', code).length > 0;
  } catch (error) {
    if (error instanceof CryptoError) return false;
    throw error;
  }
}

/**
 * Whether a word is meant as an invite, valid or not. Hexadecimal text can begin with `fed1` too, and other codes with
 * `fedimint`, but only an invite has a guardian's address near its start.
 *
 * @param word - in lower case
 */
export function beginsAsFedimintInvite(word: string): boolean {
  const digits = /^fedimint([0-9a-v]{1,96})/.exec(word)?.[1];
  if (digits !== undefined) return String.fromCharCode(...decodeBase32(digits)).includes('://');
  return /^fed[1l]{2}[a-z\d]{8}/.test(word) && /[g-z]/.test(word);
}
