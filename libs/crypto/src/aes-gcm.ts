/** AES-256-GCM and PBKDF2, used only to decrypt other programs' files. */
import { decryptGcm, pbkdf2 } from '#aes-gcm';
import { requireLength, type Bytes } from './bytes.js';
import { CryptoError } from './errors.js';

const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/**
 * Opens AES-256-GCM (NIST SP 800-38D) without associated data.
 *
 * @param key - 32 bytes
 * @param nonce - 12 bytes
 * @param sealed - ciphertext ‖ tag (16)
 * @throws CryptoError BYTES_MALFORMED when key or nonce has another length; AEAD_FAILED when anything else is wrong
 */
export async function openAesGcm(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array): Promise<Bytes> {
  requireLength(key, KEY_BYTES, 'aes key');
  requireLength(nonce, NONCE_BYTES, 'aes-gcm nonce');
  if (sealed.length < TAG_BYTES) throw new CryptoError('AEAD_FAILED', 'sealed bytes are too short');
  try {
    return await decryptGcm(key, nonce, sealed);
  } catch {
    throw new CryptoError('AEAD_FAILED', 'sealed bytes do not open under this key');
  }
}

/** PBKDF2-HMAC-SHA-256 (RFC 8018 §5.2), 32 bytes, with at least one round. Wardkeep's own formats do not use it. */
export async function pbkdf2Sha256(password: Uint8Array, salt: Uint8Array, rounds: number): Promise<Bytes> {
  return pbkdf2(password, salt, rounds, KEY_BYTES);
}
