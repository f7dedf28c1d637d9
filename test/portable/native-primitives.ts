/** Every host primitive, from OpenSSL and libsodium. */
import { createHash } from 'node:crypto';
import type { HostPrimitives } from '@wardkeep/crypto/internal';
import sodium from 'libsodium-wrappers-sumo';

await sodium.ready;

const hash = (name: string, outputLength: number) => (message: Uint8Array) =>
  createHash(name, { outputLength }).update(message).digest();

/** libsodium refuses to multiply by zero. */
const product = (scalar: Uint8Array, multiply: () => Uint8Array) =>
  scalar.some(Boolean) ? multiply() : new Uint8Array(32);

export const NATIVE_PRIMITIVES: Required<HostPrimitives> = {
  sha256: hash('sha256', 32),
  sha512: hash('sha512', 64),
  sha3_256: hash('sha3-256', 32),
  shake256: hash('shake256', 96),
  ed25519PublicKey: (seed) => sodium.crypto_sign_seed_keypair(seed).publicKey,
  ed25519Sign: (seed, message) =>
    sodium.crypto_sign_detached(message, sodium.crypto_sign_seed_keypair(seed).privateKey),
  ed25519Verify: (publicKey, message, signature) => sodium.crypto_sign_verify_detached(signature, message, publicKey),
  x25519PublicKey: (secret) => sodium.crypto_scalarmult_base(secret),
  x25519: (secret, publicKey) => sodium.crypto_scalarmult(secret, publicKey),
  ristrettoIsPoint: (bytes) => sodium.crypto_core_ristretto255_is_valid_point(bytes),
  ristrettoFromHash: (bytes) => sodium.crypto_core_ristretto255_from_hash(bytes),
  ristrettoMultiplyBase: (scalar) => product(scalar, () => sodium.crypto_scalarmult_ristretto255_base(scalar)),
  ristrettoMultiply: (scalar, point) => product(scalar, () => sodium.crypto_scalarmult_ristretto255(scalar, point)),
  ristrettoAdd: (a, b) => sodium.crypto_core_ristretto255_add(a, b),
  mlKemPublicKey: (seed) => sodium.crypto_kem_mlkem768_seed_keypair(seed).publicKey,
  mlKemEncapsulate(publicKey, message) {
    const { ciphertext, sharedSecret } = sodium.crypto_kem_mlkem768_enc_deterministic(publicKey, message);
    return Buffer.concat([ciphertext, sharedSecret]);
  },
  mlKemDecapsulate: (seed, ciphertext) =>
    sodium.crypto_kem_mlkem768_dec(ciphertext, sodium.crypto_kem_mlkem768_seed_keypair(seed).privateKey),
};
