/** X-Wing (draft-connolly-cfrg-xwing-kem §5) from noble's parts, because in one piece it blocks an interpreter for too long. */
import { sha3_256, shake256 } from '@noble/hashes/sha3.js';
import { ml_kem768 as mlKem } from '@noble/post-quantum/ml-kem.js';
import { curve25519 } from '#curve25519';
import { costly } from '#steps';
import { concatBytes, decodeHex } from '../bytes.js';
import type { XWing } from './types.js';

const LABEL = decodeHex('5c2e2f2f5e5c');
const PUBLIC_BYTES = 1184;
const CIPHERTEXT_BYTES = 1088;

const split = (bytes: Uint8Array, at: number) => [bytes.subarray(0, at), bytes.subarray(at)] as const;

/** Wipes the secrets that `compute` has registered, also if it is interrupted. */
function wiping<T>(compute: (secret: (bytes: Uint8Array) => Uint8Array) => T): T {
  const secrets: Uint8Array[] = [];
  try {
    return compute((bytes) => {
      secrets.push(bytes);
      return bytes;
    });
  } finally {
    for (const bytes of secrets) bytes.fill(0);
  }
}

const keyPair = costly((seed: Uint8Array) => {
  const { publicKey, secretKey } = mlKem.keygen(seed);
  return wiping((secret) => concatBytes(publicKey, secret(secretKey)));
});
const encapsulate = costly((publicKey: Uint8Array, message: Uint8Array) => {
  const { cipherText, sharedSecret } = mlKem.encapsulate(publicKey, message);
  return wiping((secret) => concatBytes(cipherText, secret(sharedSecret)));
});
const decapsulate = costly((ciphertext: Uint8Array, key: Uint8Array) => mlKem.decapsulate(ciphertext, key));

function expand(seed: Uint8Array, secret: (bytes: Uint8Array) => Uint8Array) {
  const [seedM, skX] = split(secret(shake256(seed, { dkLen: 96 })), 64);
  const [pkM, skM] = split(secret(keyPair(seedM)), PUBLIC_BYTES);
  return { skM, skX, pkM, pkX: curve25519.x25519PublicKey(skX) };
}

export const xWing: XWing = {
  publicKeyOf: (seed) =>
    wiping((secret) => {
      const { pkM, pkX } = expand(seed, secret);
      return concatBytes(pkM, pkX);
    }),
  encapsulate: (publicKey, randomness) =>
    wiping((secret) => {
      const [[pkM, pkX], [message, ekX]] = [split(publicKey, PUBLIC_BYTES), split(randomness, 32)];
      const [ctM, ssM] = split(secret(encapsulate(pkM, message)), CIPHERTEXT_BYTES);
      const [ctX, ssX] = [curve25519.x25519PublicKey(ekX), secret(curve25519.x25519(ekX, pkX))];
      return { enc: concatBytes(ctM, ctX), secret: sha3_256(secret(concatBytes(ssM, ssX, ctX, pkX, LABEL))) };
    }),
  decapsulate: (enc, seed) =>
    wiping((secret) => {
      const [{ skM, skX, pkX }, [ctM, ctX]] = [expand(seed, secret), split(enc, CIPHERTEXT_BYTES)];
      const [ssM, ssX] = [secret(decapsulate(ctM, skM)), secret(curve25519.x25519(skX, ctX))];
      return sha3_256(secret(concatBytes(ssM, ssX, ctX, pkX, LABEL)));
    }),
};
