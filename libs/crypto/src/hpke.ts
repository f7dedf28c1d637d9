/** Public-key encryption with HPKE (RFC 9180) in base mode: X25519 or X-Wing, HKDF-SHA256 and ChaCha20-Poly1305. */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { CipherSuite, type AEAD, type KDF, type KEM, type Key } from 'hpke';
import { concatBytes, decodeHex, requireLength, type Bytes } from './bytes.js';
import { CryptoError } from './errors.js';
import { hkdfSha256, kemOf, SECRET_BYTES, X25519_KEM, X_WING_KEM, type Kem } from './kem.js';
import { cryptoReady } from './ready.js';
import { drawBytes, systemRng, type Rng } from './rng.js';
import { SecretBytes } from './secret-bytes.js';

const TAG_BYTES = 16;
/** The DER before the bytes of an X25519 private key (RFC 8410 §7). */
const PKCS8_PREFIX = '302e020100300506032b656e04220420';

/** Bytes that {@link hpkeSeal} adds to a plaintext with X25519: encapsulated key and tag. */
export const hpkeOverhead = X25519_KEM.encBytes + TAG_BYTES;

/** An X25519 or X-Wing key pair whose private key is redacted when printed. */
export class SealingKeyPair {
  /** 32 bytes for X25519, 1,216 for X-Wing. */
  readonly publicKey: Bytes;
  readonly #secretKey: SecretBytes;

  /** @param seed - 32 bytes, copied; the private key itself */
  constructor(seed: Uint8Array, kem: 'x25519' | 'x-wing' = 'x25519') {
    requireLength(seed, SECRET_BYTES, 'hpke seed');
    this.#secretKey = SecretBytes.from(seed);
    this.publicKey = (kem === 'x-wing' ? X_WING_KEM : X25519_KEM).publicKeyOf(seed);
  }

  /** @returns a copy of the 32-byte seed, to be stored */
  seed(): SecretBytes {
    return SecretBytes.from(this.#secretKey.reveal());
  }

  /** @returns an X25519 private key as a `CryptoKey`. Only this method needs WebCrypto, and sealing does not use it */
  async recipientKey(): Promise<CryptoKey> {
    requireUnwiped(this);
    const der = concatBytes(decodeHex(PKCS8_PREFIX), this.#secretKey.reveal());
    return crypto.subtle.importKey('pkcs8', der, 'X25519', true, ['deriveBits']).finally(() => der.fill(0));
  }

  /** Overwrites the private key. Decryption fails afterwards. */
  wipe(): void {
    this.#secretKey.wipe();
    wiped.add(this);
  }
}

const wiped = new WeakSet<SealingKeyPair>();

/** Anyone can seal to the zeros that a wiped key consists of. */
function requireUnwiped(keyPair: SealingKeyPair): void {
  if (wiped.has(keyPair)) throw new CryptoError('HPKE_FAILED', 'sealing key is wiped');
}

/**
 * @param seed - 32 bytes, from {@link SealingKeyPair.seed}
 * @throws CryptoError BYTES_MALFORMED, NOT_READY
 */
export function sealingKeyPairFromSeed(seed: Uint8Array): SealingKeyPair {
  return new SealingKeyPair(seed);
}

/** As {@link sealingKeyPairFromSeed}, for X-Wing. Never pass an X25519 private key, which a quantum computer can find. */
export function kemKeyPairFromSeed(seed: Uint8Array): SealingKeyPair {
  return new SealingKeyPair(seed, 'x-wing');
}

/** @throws CryptoError NOT_READY */
export function generateSealingKeyPair(rng: Rng): SealingKeyPair {
  return generate(sealingKeyPairFromSeed, rng);
}

/** As {@link generateSealingKeyPair}, for X-Wing. */
export function generateKemKeyPair(rng: Rng): SealingKeyPair {
  return generate(kemKeyPairFromSeed, rng);
}

function generate(fromSeed: (seed: Uint8Array) => SealingKeyPair, rng: Rng): SealingKeyPair {
  const seed = drawBytes(rng, SECRET_BYTES);
  try {
    return fromSeed(seed);
  } finally {
    seed.fill(0);
  }
}

/**
 * Encrypts to a public key.
 *
 * @param recipientPublicKey - 32 bytes for X25519, or 1,216 for X-Wing
 * @param info - context that the ciphertext is bound to
 * @param ephemeralSeed - `ikmE` of RFC 9180, or 64 bytes for X-Wing, for deterministic output; random when omitted. It
 *   must be secret, and never be reused with another plaintext.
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
  await cryptoReady();
  const kem = kemOf(recipientPublicKey);
  const randomness = new Uint8Array(ephemeralSeed ?? systemRng.bytes(kem.randomBytes));
  try {
    const key = keyOf('public', recipientPublicKey, randomness);
    const { encapsulatedSecret, ciphertext } = await suiteOf(kem).Seal(key, plaintext, { info, aad });
    return concatBytes(encapsulatedSecret, ciphertext);
  } catch (cause) {
    throw new CryptoError('HPKE_FAILED', 'public key is malformed or of small order', { cause });
  } finally {
    randomness.fill(0);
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
  requireUnwiped(keyPair);
  const kem = kemOf(keyPair.publicKey);
  if (sealed.length < kem.encBytes + TAG_BYTES) throw new CryptoError('HPKE_FAILED', 'sealed bytes are too short');
  const seed = keyPair.seed();
  try {
    const [enc, ciphertext] = [sealed.subarray(0, kem.encBytes), sealed.subarray(kem.encBytes)];
    const key = keyOf('private', keyPair.publicKey, seed.reveal());
    return (await suiteOf(kem).Open(key, enc, ciphertext, { info, aad })) as Bytes;
  } catch (cause) {
    throw new CryptoError('HPKE_FAILED', 'sealed bytes do not open under this key, info and associated data', {
      cause,
    });
  } finally {
    seed.wipe();
  }
}

/** The input that the library passes on to the KEM. `secret` is a sender's randomness, or a recipient's seed. */
interface KemInput extends Key {
  readonly recipient: Uint8Array;
  readonly secret: Uint8Array;
}

function keyOf(type: 'public' | 'private', recipient: Uint8Array, secret: Uint8Array): KemInput {
  return { type, algorithm: { name: 'kem' }, extractable: false, recipient, secret };
}

/** The library's own algorithms need WebCrypto. These have only the members that `Seal` and `Open` use. */
function suiteOf(kem: Kem): CipherSuite<KemInput> {
  const adapted: Pick<KEM<KemInput>, 'type' | 'id' | 'Nenc' | 'Encap' | 'Decap'> = {
    type: 'KEM',
    id: kem.id,
    Nenc: kem.encBytes,
    async Encap(key) {
      const { enc, secret } = await kem.encapsulate(key.recipient, key.secret);
      return { enc, shared_secret: secret };
    },
    Decap: (enc, key) => kem.decapsulate(enc, key.secret, key.recipient),
  };
  return new CipherSuite(() => adapted as KEM<KemInput>, kdf, aead);
}

const kdf = () => ({ type: 'KDF', id: 0x0001, Nh: 32, stages: 2, ...hkdfSha256 }) as KDF;

const aead = (): AEAD => ({
  type: 'AEAD',
  id: 0x0003,
  name: 'ChaCha20Poly1305',
  Nk: 32,
  Nn: 12,
  Nt: TAG_BYTES,
  Seal: async (key, nonce, aad, plaintext) => chacha20poly1305(key, nonce, aad).encrypt(plaintext),
  Open: async (key, nonce, aad, ciphertext) => chacha20poly1305(key, nonce, aad).decrypt(ciphertext),
});
