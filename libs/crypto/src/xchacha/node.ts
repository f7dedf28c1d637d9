/** XChaCha20-Poly1305 for Node.js. */
import { findSodium } from '../sodium/node.js';
import { xchacha as portable } from './browser.js';
import { TAG_BYTES, type XChaCha } from './types.js';

export const xchacha: XChaCha = {
  encrypt(key, nonce, aad, plaintext, output) {
    const sodium = findSodium();
    if (sodium === null) portable.encrypt(key, nonce, aad, plaintext, output);
    else sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(output, plaintext, aad, null, nonce, key);
  },
  decrypt(key, nonce, aad, ciphertext) {
    const sodium = findSodium();
    if (sodium === null) return portable.decrypt(key, nonce, aad, ciphertext);
    const plaintext = new Uint8Array(ciphertext.length - TAG_BYTES);
    sodium.crypto_aead_xchacha20poly1305_ietf_decrypt(plaintext, null, ciphertext, aad, nonce, key);
    return plaintext;
  },
};
