/** The cryptography that a host of the portable build may supply in native code. */

/**
 * Synchronous, pure functions. The client validates each input first, passes copies, and wipes the copies and the result
 * afterwards. A message may be empty. Scalars are reduced and little endian, and ristretto255's identity is 32 zeros.
 */
export interface HostPrimitives {
  /** Also speeds up HMAC and HKDF, as `sha512` does. */
  readonly sha256?: (message: Uint8Array) => Uint8Array;
  readonly sha512?: (message: Uint8Array) => Uint8Array;
  readonly sha3_256?: (message: Uint8Array) => Uint8Array;
  /** Returns the first 96 bytes. */
  readonly shake256?: (seed: Uint8Array) => Uint8Array;
  readonly ed25519PublicKey?: (seed: Uint8Array) => Uint8Array;
  /** Deterministic, as in RFC 8032. */
  readonly ed25519Sign?: (seed: Uint8Array, message: Uint8Array) => Uint8Array;
  /**
   * True only if the encoding of sB − kA is R, without cofactor. False for a key that is not on the curve. It may reject
   * more edge cases, because the client checks each rejected signature itself.
   */
  readonly ed25519Verify?: (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean;
  /** Clamps the secret, as `x25519` does (RFC 7748). */
  readonly x25519PublicKey?: (secret: Uint8Array) => Uint8Array;
  readonly x25519?: (secret: Uint8Array, publicKey: Uint8Array) => Uint8Array;
  /** Whether 32 bytes decode (RFC 9496 §4.3.1). */
  readonly ristrettoIsPoint?: (bytes: Uint8Array) => boolean;
  /** Derives an element from 64 bytes (RFC 9496 §4.3.4). */
  readonly ristrettoFromHash?: (hash: Uint8Array) => Uint8Array;
  readonly ristrettoMultiplyBase?: (scalar: Uint8Array) => Uint8Array;
  readonly ristrettoMultiply?: (scalar: Uint8Array, point: Uint8Array) => Uint8Array;
  readonly ristrettoAdd?: (a: Uint8Array, b: Uint8Array) => Uint8Array;
  /** The ML-KEM-768 encapsulation key of the seed d ‖ z (FIPS 203). */
  readonly mlKemPublicKey?: (seed: Uint8Array) => Uint8Array;
  /** Returns ciphertext ‖ secret, with the 32-byte message as its only randomness. */
  readonly mlKemEncapsulate?: (publicKey: Uint8Array, message: Uint8Array) => Uint8Array;
  /** Rejects implicitly: a wrong ciphertext gives another secret, and no error. */
  readonly mlKemDecapsulate?: (seed: Uint8Array, ciphertext: Uint8Array) => Uint8Array;
}

export type PrimitiveName = keyof HostPrimitives;

/** A pure function of byte strings that takes an interpreter several milliseconds. */
export type Primitive = (...inputs: Uint8Array[]) => Uint8Array | boolean;
