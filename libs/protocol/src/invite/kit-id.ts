/** A backup's id as a recovery kit prints it, for a guardian who cannot scan the kit's code. */
import { decodeBase64url } from '@wardkeep/crypto/internal';
import { toAsciiDigits } from '../input/digits.js';

/** Crockford's base 32, which omits letters that resemble digits. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
/** 80 bits: too many to guess, or to find another backup with the same ones. */
const ID_BYTES = 10;
const ID_CHARACTERS = 16;

const grouped = (characters: string): string => characters.replace(/.{4}(?=.)/g, '$&-');

/** The start of a backup's id, as in `7QK2-M9XD-04TB-HW3E`. */
export function kitIdOf(backupId: string): string {
  const bits = [...decodeBase64url(backupId).subarray(0, ID_BYTES)].map((byte) => byte.toString(2).padStart(8, '0'));
  return grouped(bits.join('').replace(/.{5}/g, (five) => ALPHABET.charAt(Number.parseInt(five, 2))));
}

/** @returns a typed id as {@link kitIdOf} writes it, whatever its case and spacing; null for any other text */
export function parseKitId(text: string): string | null {
  const characters = toAsciiDigits(text.normalize('NFKC'))
    .toUpperCase()
    .replace(/[\s\p{Pd}\p{Cf}]/gu, '')
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1');
  const isId = characters.length === ID_CHARACTERS && /^[\dA-HJKMNP-TV-Z]+$/.test(characters);
  return isId ? grouped(characters) : null;
}
