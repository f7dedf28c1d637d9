/** Ed25519 (RFC 8032) for browsers. Node.js uses its verifier for a small-order R (docs/adr/cryptography.md). */
import { costly } from '#steps';
import { mulAddUnsafe } from '@noble/curves/abstract/curve.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToNumberLE } from '@noble/curves/utils.js';
import { equalBytes, requireLength, type Bytes } from '../bytes.js';
import { sha512 } from '../hash.js';
import { drawBytes, type Rng } from '../rng.js';
import { SecretBytes } from '../secret-bytes.js';
import { isStrictlyEncoded } from './strict.js';
import { KEY_BYTES, type SigningKey } from './types.js';

const { Point } = ed25519;
const publicKeyOf = costly((seed: Uint8Array) => ed25519.getPublicKey(seed), 'ed25519PublicKey');
const sign = costly((seed: Uint8Array, message: Uint8Array) => ed25519.sign(message, seed), 'ed25519Sign');

class PortableSigningKey implements SigningKey {
  readonly publicKey: Bytes;
  readonly #seed: SecretBytes;

  constructor(seed: Uint8Array) {
    this.#seed = SecretBytes.from(seed);
    this.publicKey = publicKeyOf(seed);
  }

  sign(message: Uint8Array): Bytes {
    return sign(this.#seed.reveal(), message);
  }

  seed(): SecretBytes {
    return SecretBytes.from(this.#seed.reveal());
  }
}

/**
 * Copies the 32-byte seed (RFC 8032 §5.1.5).
 *
 * @throws CryptoError BYTES_MALFORMED
 */
export function signingKeyPairFromSeed(seed: Uint8Array): SigningKey {
  requireLength(seed, KEY_BYTES, 'ed25519 seed');
  return new PortableSigningKey(seed);
}

export function generateSigningKeyPair(rng: Rng): SigningKey {
  const seed = drawBytes(rng, KEY_BYTES);
  try {
    return new PortableSigningKey(seed);
  } finally {
    seed.fill(0);
  }
}

/**
 * Verifies strictly and without cofactor. The library's own `verify` multiplies by the cofactor even with
 * `zip215: false`, so the equation is computed here: the encoding of sB − kA must be R.
 *
 * @returns whether the signature is good; false, never an error, for malformed bytes
 */
export function verifyEd25519(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  return isStrictlyEncoded(publicKey, signature) && satisfiesEquation(publicKey, message, signature);
}

const satisfiesEquation = costly((publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean => {
  const a = findPoint(publicKey);
  if (a === null) return false;
  const r = signature.subarray(0, KEY_BYTES);
  const s = Point.Fn.fromBytes(signature.subarray(KEY_BYTES));
  const k = Point.Fn.create(bytesToNumberLE(sha512(r, publicKey, message)));
  // One joint multiplication needs no table of multiples of B, which a node would have to build and keep.
  return equalBytes(mulAddUnsafe(Point, [Point.BASE, a.negate()], [s, k]).toBytes(), r);
}, 'ed25519Verify');

/** Returns null if the curve has no point with this y, which the library reports only by throwing. */
function findPoint(encoded: Uint8Array): InstanceType<typeof Point> | null {
  try {
    return Point.fromBytes(encoded);
  } catch {
    return null;
  }
}
