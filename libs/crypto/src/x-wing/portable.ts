/** X-Wing (draft-connolly-cfrg-xwing-kem §5) from noble's parts, because in one piece it blocks an interpreter for too long. */
import { sha3_256, shake256 } from '@noble/hashes/sha3.js';
import { ml_kem768 as mlKem } from '@noble/post-quantum/ml-kem.js';
import { curve25519 } from '#curve25519';
import { costly } from '#steps';
import { concatBytes, decodeHex } from '../bytes.js';
import { hosted } from '../portable/primitives.js';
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
}, 'mlKemEncapsulate');
const decapsulateWith = costly((key: Uint8Array, ciphertext: Uint8Array) => mlKem.decapsulate(ciphertext, key));
// Hosts take the seed, because libraries differ in whether they import an expanded key.
const publicKeyOf = hosted('mlKemPublicKey', (seed: Uint8Array) =>
  wiping((secret) => secret(keyPair(seed)).slice(0, PUBLIC_BYTES)),
);
const decapsulate = hosted('mlKemDecapsulate', (seed: Uint8Array, ciphertext: Uint8Array) =>
  wiping((secret) => decapsulateWith(secret(keyPair(seed)).subarray(PUBLIC_BYTES), ciphertext)),
);
const expandSeed = costly((seed: Uint8Array) => shake256(seed, { dkLen: 96 }), 'shake256');
const combine = costly((parts: Uint8Array) => sha3_256(parts), 'sha3_256');

function expand(seed: Uint8Array, secret: (bytes: Uint8Array) => Uint8Array) {
  const [seedM, skX] = split(secret(expandSeed(seed)), 64);
  return { seedM, skX, pkX: curve25519.x25519PublicKey(skX) };
}

export const xWing: XWing = {
  publicKeyOf: (seed) =>
    wiping((secret) => {
      const { seedM, pkX } = expand(seed, secret);
      return concatBytes(publicKeyOf(seedM), pkX);
    }),
  encapsulate: (publicKey, randomness) =>
    wiping((secret) => {
      const [[pkM, pkX], [message, ekX]] = [split(publicKey, PUBLIC_BYTES), split(randomness, 32)];
      const [ctM, ssM] = split(secret(encapsulate(pkM, message)), CIPHERTEXT_BYTES);
      const [ctX, ssX] = [curve25519.x25519PublicKey(ekX), secret(curve25519.x25519(ekX, pkX))];
      return { enc: concatBytes(ctM, ctX), secret: combine(secret(concatBytes(ssM, ssX, ctX, pkX, LABEL))) };
    }),
  decapsulate: (enc, seed) =>
    wiping((secret) => {
      const [{ seedM, skX, pkX }, [ctM, ctX]] = [expand(seed, secret), split(enc, CIPHERTEXT_BYTES)];
      const [ssM, ssX] = [secret(decapsulate(seedM, ctM)), secret(curve25519.x25519(skX, ctX))];
      return combine(secret(concatBytes(ssM, ssX, ctX, pkX, LABEL)));
    }),
};
