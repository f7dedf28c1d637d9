/** The interface of both X-Wing implementations. */

/** X-Wing (draft-connolly-cfrg-xwing-kem): ML-KEM-768 with X25519. A private key is its 32-byte seed. */
export interface XWing {
  publicKeyOf(seed: Uint8Array): Uint8Array;
  /** @param randomness - 32 bytes for ML-KEM, then 32 independent bytes for X25519 */
  encapsulate(publicKey: Uint8Array, randomness: Uint8Array): { enc: Uint8Array; secret: Uint8Array };
  decapsulate(enc: Uint8Array, seed: Uint8Array): Uint8Array;
}
