/** SHA-2, HMAC and HKDF. */
import { hkdf } from '@noble/hashes/hkdf.js';
import { hmacSha256 as macSha256, sha256 as hashSha256, sha512 as hashSha512, sha512Hasher } from '#sha2';
import { concatBytes, type Bytes } from './bytes.js';
import { CryptoError } from './errors.js';

/** RFC 5869 §2.3: at most 255 blocks of output. */
const MAX_HKDF_SHA512_BYTES = 255 * 64;

/** SHA-256 (FIPS 180-4) of the concatenated parts. */
export function sha256(...parts: readonly Uint8Array[]): Bytes {
  return hashSha256(joined(parts));
}

/** SHA-512 (FIPS 180-4) of the concatenated parts. */
export function sha512(...parts: readonly Uint8Array[]): Bytes {
  return hashSha512(joined(parts));
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const [only] = parts;
  return only !== undefined && parts.length === 1 ? only : concatBytes(...parts);
}

/** HMAC-SHA-256 (RFC 2104). Compare results with `equalBytes`. */
export function hmacSha256(key: Uint8Array, message: Uint8Array): Bytes {
  return macSha256(key, message);
}

/**
 * HKDF-SHA-512, extract then expand (RFC 5869).
 *
 * @param salt - may be empty
 * @param info - names the key that is derived and what it is for
 * @param length - bytes of output, 1 to 16320
 * @throws CryptoError PARAMETER_INVALID
 */
export function hkdfSha512(ikm: Uint8Array, salt: Uint8Array, info: Uint8Array, length: number): Bytes {
  if (!Number.isInteger(length) || length < 1 || length > MAX_HKDF_SHA512_BYTES) {
    throw new CryptoError('PARAMETER_INVALID', `hkdf length must be 1 to 16320 bytes, got ${length}`);
  }
  return hkdf(sha512Hasher, ikm, salt, info, length);
}
