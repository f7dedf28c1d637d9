/** Public-key encryption with HPKE (RFC 9180) in base mode. */
import { Chacha20Poly1305 } from '@hpke/chacha20poly1305';
import { CipherSuite, DhkemX25519HkdfSha256, HkdfSha256 } from '@hpke/core';
import { concatBytes, requireLength, type Bytes } from './bytes.js';
import { CryptoError } from './errors.js';
import { hmacSha256 } from './hash.js';
import { drawBytes, type Rng } from './rng.js';
import { requireSealingKey } from './sealing-key.js';
import { SecretBytes } from './secret-bytes.js';
import { readyCurve } from './ready.js';

const KEY_BYTES = 32;
const TAG_BYTES = 16;

type KdfInput = Parameters<HkdfSha256['extract']>[0];

const bytesOf = (input: KdfInput): Uint8Array =>
  ArrayBuffer.isView(input) ? new Uint8Array(input.buffer, input.byteOffset, input.byteLength) : new Uint8Array(input);

/** HKDF (RFC 5869) for the key schedule. WebCrypto would import a key and wait for another thread at each of five steps. */
class InlineHkdfSha256 extends HkdfSha256 {
  /** An empty salt needs no special case, because HMAC pads its key with zeros. */
  override async extract(salt: KdfInput, ikm: KdfInput): Promise<ArrayBuffer> {
    return hmacSha256(bytesOf(salt), bytesOf(ikm)).buffer;
  }

  override async extractAndExpand(salt: KdfInput, ikm: KdfInput, info: KdfInput, length: number): Promise<ArrayBuffer> {
    // The suite derives nothing longer than one block.
    if (length > this.hashSize) return super.extractAndExpand(salt, ikm, info, length);
    const key = hmacSha256(bytesOf(salt), bytesOf(ikm));
    const block = hmacSha256(key, concatBytes(bytesOf(info), Uint8Array.of(1)));
    const output = block.slice(0, length);
    for (const used of [key, block]) used.fill(0);
    return output.buffer;
  }
}

/** HPKE base mode, single shot (RFC 9180): DHKEM(X25519, HKDF-SHA256), HKDF-SHA256, ChaCha20-Poly1305. */
const suite = new CipherSuite({
  kem: new DhkemX25519HkdfSha256(),
  kdf: new InlineHkdfSha256(),
  aead: new Chacha20Poly1305(),
});

/** Bytes that {@link hpkeSeal} adds to a plaintext: encapsulated key and tag. */
export const hpkeOverhead = KEY_BYTES + TAG_BYTES;

/** An X25519 key pair whose private key is redacted when printed. */
export class SealingKeyPair {
  /** 32 bytes. */
  readonly publicKey: Bytes;
  readonly #secretKey: SecretBytes;
  #imported: Promise<CryptoKey> | undefined;

  /** @param seed - 32 bytes, copied; the X25519 private key itself */
  constructor(seed: Uint8Array) {
    requireLength(seed, KEY_BYTES, 'hpke seed');
    this.#secretKey = SecretBytes.from(seed);
    this.publicKey = readyCurve().x25519PublicKey(seed);
  }

  /** @returns a copy of the 32-byte seed, to be stored */
  seed(): SecretBytes {
    return SecretBytes.from(this.#secretKey.reveal());
  }

  /** @returns the private key as a `CryptoKey`, imported once */
  recipientKey(): Promise<CryptoKey> {
    this.#imported ??= suite.kem.importKey('raw', this.#secretKey.reveal().buffer, false);
    return this.#imported;
  }

  /** Overwrites the private key. Decryption fails afterwards. */
  wipe(): void {
    this.#secretKey.wipe();
    this.#imported = Promise.reject(new CryptoError('HPKE_FAILED', 'sealing key is wiped'));
    this.#imported.catch(() => undefined);
  }
}

/**
 * @param seed - 32 bytes, from {@link SealingKeyPair.seed}
 * @throws CryptoError BYTES_MALFORMED, NOT_READY
 */
export function sealingKeyPairFromSeed(seed: Uint8Array): SealingKeyPair {
  return new SealingKeyPair(seed);
}

/** @throws CryptoError NOT_READY */
export function generateSealingKeyPair(rng: Rng): SealingKeyPair {
  const seed = drawBytes(rng, KEY_BYTES);
  try {
    return new SealingKeyPair(seed);
  } finally {
    seed.fill(0);
  }
}

/**
 * Encrypts to a public key.
 *
 * @param recipientPublicKey - 32 bytes
 * @param info - context that the ciphertext is bound to
 * @param ephemeralSeed - `ikmE` of RFC 9180, for deterministic output; random when omitted. It must be secret, and
 *   never be reused with another plaintext.
 * @returns enc ‖ ciphertext
 * @throws CryptoError HPKE_FAILED when the public key is malformed or of small order
 */
export async function hpkeSeal(
  recipientPublicKey: Uint8Array,
  info: Uint8Array,
  aad: Uint8Array,
  plaintext: Uint8Array,
  ephemeralSeed?: Uint8Array,
): Promise<Bytes> {
  try {
    // RFC 9180 §7.1.4 forbids an all-zero shared secret. The library leaves that check to the runtime's WebCrypto.
    requireSealingKey(recipientPublicKey);
    const key = await suite.kem.importKey('raw', bufferOf(recipientPublicKey), true);
    const ekm = ephemeralSeed === undefined ? {} : { ekm: bufferOf(ephemeralSeed) };
    const params = { recipientPublicKey: key, info: bufferOf(info), ...ekm };
    const sealed = await suite.seal(params, bufferOf(plaintext), bufferOf(aad));
    return concatBytes(new Uint8Array(sealed.enc), new Uint8Array(sealed.ct));
  } catch (cause) {
    throw new CryptoError('HPKE_FAILED', 'x25519 public key is malformed or of small order', { cause });
  }
}

/**
 * Decrypts the output of {@link hpkeSeal}.
 *
 * @param sealed - enc ‖ ciphertext
 * @throws CryptoError HPKE_FAILED when the key, info, associated data or ciphertext does not match
 */
export async function hpkeOpen(
  keyPair: SealingKeyPair,
  info: Uint8Array,
  aad: Uint8Array,
  sealed: Uint8Array,
): Promise<Bytes> {
  if (sealed.length < hpkeOverhead) throw new CryptoError('HPKE_FAILED', 'sealed bytes are too short');
  try {
    const enc = sealed.subarray(0, KEY_BYTES);
    requireSealingKey(enc);
    const params = { recipientKey: await keyPair.recipientKey(), enc: bufferOf(enc), info: bufferOf(info) };
    return new Uint8Array(await suite.open(params, bufferOf(sealed.subarray(KEY_BYTES)), bufferOf(aad)));
  } catch (cause) {
    throw new CryptoError('HPKE_FAILED', 'sealed bytes do not open under this key, info and associated data', {
      cause,
    });
  }
}

/** WebCrypto's types require an `ArrayBuffer`. */
function bufferOf(bytes: Uint8Array): ArrayBuffer {
  return new Uint8Array(bytes).buffer;
}
