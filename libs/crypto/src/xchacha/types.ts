/** The interface of both XChaCha20-Poly1305 implementations. */
import type { Bytes } from '../bytes.js';

export const TAG_BYTES = 16;

/** Callers pass a key of 32 bytes and a nonce of 24. */
export interface XChaCha {
  /** Writes ciphertext ‖ tag to `output`, which is {@link TAG_BYTES} longer than the plaintext. */
  encrypt(key: Uint8Array, nonce: Uint8Array, aad: Uint8Array, plaintext: Uint8Array, output: Uint8Array): void;
  /** @throws Error if the tag is wrong */
  decrypt(key: Uint8Array, nonce: Uint8Array, aad: Uint8Array, ciphertext: Uint8Array): Bytes;
}
