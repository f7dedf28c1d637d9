/** Symmetric encryption with XChaCha20-Poly1305, with the nonce prepended. */
import { xchacha } from '#xchacha';
import { requireLength, type Bytes } from './bytes.js';
import { CryptoError } from './errors.js';
import { drawBytes, type Rng } from './rng.js';
import { TAG_BYTES } from './xchacha/types.js';

const KEY_BYTES = 32;
const NONCE_BYTES = 24;

/** Bytes that {@link sealAead} adds to a plaintext: nonce and tag. */
export const aeadOverhead = NONCE_BYTES + TAG_BYTES;

/**
 * Encrypts with XChaCha20-Poly1305 (draft-irtf-cfrg-xchacha-03). The 24-byte nonce is long enough to be chosen at
 * random.
 * Not key-committing: where several keys may be tried on one ciphertext, bind the key through the associated data.
 *
 * @returns nonce (24) ‖ ciphertext ‖ tag (16)
 * @throws CryptoError BYTES_MALFORMED when the key is not 32 bytes
 */
export function sealAead(key: Uint8Array, plaintext: Uint8Array, aad: Uint8Array, rng: Rng): Bytes {
  requireLength(key, KEY_BYTES, 'aead key');
  const nonce = drawBytes(rng, NONCE_BYTES);
  const sealed = new Uint8Array(plaintext.length + aeadOverhead);
  sealed.set(nonce);
  xchacha.encrypt(key, nonce, aad, plaintext, sealed.subarray(NONCE_BYTES));
  return sealed;
}

/**
 * Decrypts the output of {@link sealAead}.
 *
 * @throws CryptoError BYTES_MALFORMED when the key is not 32 bytes; AEAD_FAILED otherwise
 */
export function openAead(key: Uint8Array, sealed: Uint8Array, aad: Uint8Array): Bytes {
  requireLength(key, KEY_BYTES, 'aead key');
  if (sealed.length < aeadOverhead) throw new CryptoError('AEAD_FAILED', 'sealed bytes are too short');
  try {
    return xchacha.decrypt(key, sealed.subarray(0, NONCE_BYTES), aad, sealed.subarray(NONCE_BYTES));
  } catch {
    throw new CryptoError('AEAD_FAILED', 'sealed bytes do not open under this key and associated data');
  }
}
