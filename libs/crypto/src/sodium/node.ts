/** Loads native libsodium, which speeds up Ed25519 and XChaCha20-Poly1305 on Node.js (docs/adr/cryptography.md). */
import { createRequire } from 'node:module';

/** The functions of `sodium-native` in use. Each writes its result to its first arguments. */
export interface NativeSodium {
  crypto_sign_seed_keypair(publicKey: Uint8Array, secretKey: Uint8Array, seed: Uint8Array): void;
  crypto_sign_detached(signature: Uint8Array, message: Uint8Array, secretKey: Uint8Array): void;
  crypto_sign_verify_detached(signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array): boolean;
  /** Whether the bytes are the canonical encoding of a point of prime order. */
  crypto_core_ed25519_is_valid_point(point: Uint8Array): boolean;
  crypto_core_ed25519_scalar_reduce(scalar: Uint8Array, wide: Uint8Array): void;
  crypto_scalarmult_ed25519_base_noclamp(product: Uint8Array, scalar: Uint8Array): void;
  crypto_scalarmult_ed25519_noclamp(product: Uint8Array, scalar: Uint8Array, point: Uint8Array): void;
  crypto_aead_xchacha20poly1305_ietf_encrypt: AeadFunction<
    [ciphertext: Uint8Array, plaintext: Uint8Array, aad: Uint8Array, unused: null]
  >;
  crypto_aead_xchacha20poly1305_ietf_decrypt: AeadFunction<
    [plaintext: Uint8Array, unused: null, ciphertext: Uint8Array, aad: Uint8Array]
  >;
}

type AeadFunction<Data extends unknown[]> = (...args: [...Data, nonce: Uint8Array, key: Uint8Array]) => number;

/** Error codes that mean the addon cannot run here. */
const UNAVAILABLE: ReadonlySet<unknown> = new Set([
  // The package has no binary for this platform, such as Alpine.
  'ADDON_NOT_FOUND',
  // The binary does not link, for example with glibc before 2.33.
  'CANNOT_LOAD',
  // An application bundled this library and left the package behind.
  'MODULE_NOT_FOUND',
]);

/** Runs `load`. Returns null if the addon is unavailable, and rethrows any other failure. */
export function loadSodium(load: () => unknown): NativeSodium | null {
  try {
    return load() as NativeSodium;
  } catch (error) {
    if (error instanceof Error && 'code' in error && UNAVAILABLE.has(error.code)) return null;
    throw error;
  }
}

let loaded: NativeSodium | null | undefined;

/** The addon, loaded at first use. If it is null, callers use a slower library with identical results. */
export function findSodium(): NativeSodium | null {
  if (loaded !== undefined) return loaded;
  // A CommonJS bundle has `__filename` in place of `import.meta.url`.
  const base = (import.meta.url as string | undefined) ?? __filename;
  loaded = loadSodium(() => createRequire(base)('sodium-native'));
  return loaded;
}
