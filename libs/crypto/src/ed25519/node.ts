/** Ed25519 (RFC 8032) for Node.js, by native libsodium. A platform without that addon uses the browsers' code. */
import { equalBytes, requireLength, type Bytes } from '../bytes.js';
import { sha512 } from '../hash.js';
import { drawBytes, type Rng } from '../rng.js';
import { SecretBytes } from '../secret-bytes.js';
import { findSodium, type NativeSodium } from '../sodium/node.js';
import * as portable from './browser.js';
import { hasSmallOrder, isStrictlyEncoded } from './strict.js';
import { KEY_BYTES, type SigningKey } from './types.js';

class SodiumSigningKey implements SigningKey {
  readonly publicKey = new Uint8Array(KEY_BYTES);
  readonly #secretKey = new Uint8Array(2 * KEY_BYTES);
  readonly #sodium: NativeSodium;
  readonly #seed: SecretBytes;

  constructor(sodium: NativeSodium, seed: Uint8Array) {
    sodium.crypto_sign_seed_keypair(this.publicKey, this.#secretKey, seed);
    this.#sodium = sodium;
    this.#seed = SecretBytes.from(seed);
  }

  sign(message: Uint8Array): Bytes {
    const signature = new Uint8Array(2 * KEY_BYTES);
    this.#sodium.crypto_sign_detached(signature, message, this.#secretKey);
    return signature;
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
  const sodium = findSodium();
  return sodium === null ? portable.signingKeyPairFromSeed(seed) : new SodiumSigningKey(sodium, seed);
}

export function generateSigningKeyPair(rng: Rng): SigningKey {
  const seed = drawBytes(rng, KEY_BYTES);
  try {
    return signingKeyPairFromSeed(seed);
  } finally {
    seed.fill(0);
  }
}

/**
 * Verifies strictly and without cofactor, so that every Wardkeep program accepts the same signatures: s below the
 * order, canonical encodings, no key of small order.
 *
 * @returns whether the signature is good; false, never an error, for malformed bytes
 */
export function verifyEd25519(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  return verifyWith(findSodium(), publicKey, message, signature);
}

/** {@link verifyEd25519} with the given addon, or with null as on a platform that has none. */
export function verifyWith(
  sodium: NativeSodium | null,
  publicKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  if (sodium === null) return portable.verifyEd25519(publicKey, message, signature);
  if (!isStrictlyEncoded(publicKey, signature)) return false;
  // Our rule (docs/adr/cryptography.md) accepts an R of small order that satisfies the equation. libsodium rejects every such R.
  if (hasSmallOrder(signature.subarray(0, KEY_BYTES)))
    return !isForged(sodium, publicKey, message, signature) && portable.verifyEd25519(publicKey, message, signature);
  return sodium.crypto_sign_verify_detached(signature, message, publicKey);
}

/**
 * Rejects at native speed a signature with a small-order R that was made without the private key, so that a stranger
 * cannot make the node run the slow verifier in a guardian's or an owner's name. Under a key of prime order, as every
 * honest key is, sB − kA has small order only if sB = kA. Under any other key this decides nothing.
 */
function isForged(sodium: NativeSodium, publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  if (!sodium.crypto_core_ed25519_is_valid_point(publicKey)) return false;
  const s = signature.subarray(KEY_BYTES);
  const [k, sB, kA] = [new Uint8Array(KEY_BYTES), new Uint8Array(KEY_BYTES), new Uint8Array(KEY_BYTES)];
  sodium.crypto_core_ed25519_scalar_reduce(k, sha512(signature.subarray(0, KEY_BYTES), publicKey, message));
  // libsodium refuses to multiply by zero, so zeros stand for that product.
  if (s.some(Boolean)) sodium.crypto_scalarmult_ed25519_base_noclamp(sB, s);
  if (k.some(Boolean)) sodium.crypto_scalarmult_ed25519_noclamp(kA, k, publicKey);
  return !equalBytes(sB, kA);
}
