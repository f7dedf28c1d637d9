/** XChaCha20-Poly1305 in JavaScript, for browsers and for platforms without native libsodium. */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import type { XChaCha } from './types.js';

export const xchacha: XChaCha = {
  encrypt: (key, nonce, aad, plaintext, output) => void xchacha20poly1305(key, nonce, aad).encrypt(plaintext, output),
  decrypt: (key, nonce, aad, ciphertext) => xchacha20poly1305(key, nonce, aad).decrypt(ciphertext),
};
