/** Ed25519 (RFC 8032) for Node.js: native libsodium where it is available, and otherwise OpenSSL. */
import { equalBytes, requireLength, type Bytes } from '../bytes.js';
import { sha512 } from '../hash.js';
import { drawBytes, type Rng } from '../rng.js';
import { SecretBytes } from '../secret-bytes.js';
import { findSodium, type NativeSodium } from '../sodium/node.js';
import { verifyEd25519 as verifyPortably } from './browser.js';
import { opensslSigner, opensslVerify } from './openssl.js';
import { hasSmallOrder, isStrictlyEncoded } from './strict.js';
import { KEY_BYTES, type SigningKey } from './types.js';

function sodiumSigner(sodium: NativeSodium, seed: Uint8Array): Omit<SigningKey, 'seed'> {
  const [publicKey, secretKey] = [new Uint8Array(KEY_BYTES), new Uint8Array(2 * KEY_BYTES)];
  sodium.crypto_sign_seed_keypair(publicKey, secretKey, seed);
  return {
    publicKey,
    sign(message) {
      const signature = new Uint8Array(2 * KEY_BYTES);
      sodium.crypto_sign_detached(signature, message, secretKey);
      return signature;
    },
  };
}

class NodeSigningKey implements SigningKey {
  readonly publicKey: Bytes;
  readonly #signer: Omit<SigningKey, 'seed'>;
  readonly #seed: SecretBytes;

  constructor(seed: Uint8Array) {
    const sodium = findSodium();
    this.#signer = sodium === null ? opensslSigner(seed) : sodiumSigner(sodium, seed);
    this.publicKey = this.#signer.publicKey;
    this.#seed = SecretBytes.from(seed);
  }

  sign(message: Uint8Array): Bytes {
    return this.#signer.sign(message);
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
  return new NodeSigningKey(seed);
}

export function generateSigningKeyPair(rng: Rng): SigningKey {
  const seed = drawBytes(rng, KEY_BYTES);
  try {
    return new NodeSigningKey(seed);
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
  if (!isStrictlyEncoded(publicKey, signature)) return false;
  // Our rule (docs/adr/cryptography.md) accepts an R of small order that satisfies the equation. libsodium and Node.js 26 reject every such R.
  if (hasSmallOrder(signature.subarray(0, KEY_BYTES))) {
    if (sodium !== null && isForged(sodium, publicKey, message, signature)) return false;
    return verifyPortably(publicKey, message, signature);
  }
  if (sodium === null) return opensslVerify(publicKey, message, signature);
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
