import { encodeBase64url, type Rng, sha256, utf8 } from '@wardkeep/crypto/internal';

/** Crockford's base 32, which omits letters that resemble digits. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const CHARACTERS = 16;

/** Generates an 80-bit setup code: four groups of four letters and digits. */
export function newSetupCode(rng: Rng): string {
  const letters = [...rng.bytes(CHARACTERS)].map((byte) => ALPHABET.charAt(byte % ALPHABET.length)).join('');
  return (letters.match(/.{4}/g) ?? []).join('-');
}

/** Hashes a setup code for storage, ignoring case, spaces and dashes. A fast hash suffices for 80 random bits. */
export function hashSetupCode(code: string): string {
  const plain = code
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '')
    .replace(/O/g, '0')
    .replace(/[IL]/g, '1');
  return encodeBase64url(sha256(utf8(`wardkeep/1/setup-code/${plain}`)));
}
