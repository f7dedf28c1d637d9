/** X-Wing for browsers, from noble. It is not constant time, and a device decapsulates only with short-lived keys. */
import { ml_kem768_x25519 as kem } from '@noble/post-quantum/hybrid.js';
import type { XWing } from './types.js';

export const xWing: XWing = {
  publicKeyOf: (seed) => kem.getPublicKey(seed),
  encapsulate(publicKey, randomness) {
    const { cipherText, sharedSecret } = kem.encapsulate(publicKey, randomness);
    return { enc: cipherText, secret: sharedSecret };
  },
  decapsulate: (enc, seed) => kem.decapsulate(enc, seed),
};
