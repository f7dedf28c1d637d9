/** X-Wing for Node.js, from libsodium, which runs in constant time. */
import sodium from 'libsodium-wrappers-sumo';
import type { XWing } from './types.js';

export const xWing: XWing = {
  publicKeyOf(seed) {
    const { publicKey, privateKey } = sodium.crypto_kem_xwing_seed_keypair(seed);
    privateKey.fill(0);
    return publicKey;
  },
  encapsulate(publicKey, randomness) {
    const { ciphertext, sharedSecret } = sodium.crypto_kem_xwing_enc_deterministic(publicKey, randomness);
    return { enc: ciphertext, secret: sharedSecret };
  },
  decapsulate: (enc, seed) => sodium.crypto_kem_xwing_dec(enc, seed),
};
