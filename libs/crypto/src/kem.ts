/** The two KEMs of HPKE. Both take their randomness as an argument, because a dealer must be able to repeat its output. */
import { inSteps } from '#steps';
import { expand } from '@noble/hashes/hkdf.js';
import { LabeledExpand, LabeledExtract, type KDF } from 'hpke';
import { sha256Hasher } from '#sha2';
import { xWing } from '#x-wing';
import { concatBytes, utf8, type Bytes } from './bytes.js';
import { hmacSha256 } from './hash.js';
import { readyCurve } from './ready.js';
import { KEM_KEY_BYTES, requireKemKey, requireSealingKey } from './sealing-key.js';

/** Length of a private key and of a shared secret, in both KEMs. */
export const SECRET_BYTES = 32;

export interface Kem {
  /** From the IANA registry of HPKE. */
  readonly id: number;
  readonly encBytes: number;
  readonly randomBytes: number;
  publicKeyOf(seed: Uint8Array): Bytes;
  encapsulate(publicKey: Uint8Array, randomness: Uint8Array): Promise<{ enc: Uint8Array; secret: Uint8Array }>;
  decapsulate(enc: Uint8Array, seed: Uint8Array, publicKey: Uint8Array): Promise<Uint8Array>;
}

/** HKDF-SHA-256 (RFC 5869). An empty salt needs no special case, because HMAC pads its key with zeros. */
export const hkdfSha256: Pick<KDF, 'Extract' | 'Expand'> = {
  Extract: async (salt, ikm) => hmacSha256(salt, ikm),
  Expand: async (prk, info, length) => expand(sha256Hasher, prk, info, length),
};

/** DHKEM(X25519, HKDF-SHA256), RFC 9180 §4.1 and §7.1.3. §7.1.4 forbids the all-zero secret of a small-order point. */
export const X25519_KEM: Kem = {
  id: 0x0020,
  encBytes: 32,
  randomBytes: 32,
  publicKeyOf: (seed) => readyCurve().x25519PublicKey(seed),
  async encapsulate(publicKey, randomness) {
    requireSealingKey(publicKey);
    const ephemeral = await extractAndExpand(new Uint8Array(randomness), 'dkp_prk', 'sk', new Uint8Array());
    const enc = readyCurve().x25519PublicKey(ephemeral);
    const dh = readyCurve().x25519(ephemeral, publicKey);
    ephemeral.fill(0);
    return { enc, secret: await sharedSecret(dh, enc, publicKey) };
  },
  async decapsulate(enc, seed, publicKey) {
    requireSealingKey(enc);
    return sharedSecret(readyCurve().x25519(seed, enc), enc, publicKey);
  },
};

const sharedSecret = (dh: Uint8Array, enc: Uint8Array, publicKey: Uint8Array): Promise<Uint8Array> =>
  extractAndExpand(dh, 'eae_prk', 'shared_secret', concatBytes(enc, publicKey));

/** Wipes `ikm`. */
async function extractAndExpand(ikm: Uint8Array, extractLabel: string, expandLabel: string, info: Uint8Array) {
  const suiteId = concatBytes(utf8('KEM'), Uint8Array.of(0, X25519_KEM.id));
  const prk = await LabeledExtract(hkdfSha256, suiteId, new Uint8Array(), utf8(extractLabel), ikm);
  const output = await LabeledExpand(hkdfSha256, suiteId, prk, utf8(expandLabel), info, SECRET_BYTES);
  for (const used of [ikm, prk]) used.fill(0);
  return output;
}

/** X-Wing, which HPKE also calls MLKEM768-X25519. The checks are here, so that both implementations reject the same inputs. */
export const X_WING_KEM: Kem = {
  id: 0x647a,
  encBytes: 1120,
  randomBytes: 64,
  publicKeyOf(seed) {
    // On Node.js it is in the curve's WebAssembly.
    readyCurve();
    return new Uint8Array(xWing.publicKeyOf(seed));
  },
  async encapsulate(publicKey, randomness) {
    requireKemKey(publicKey);
    return inSteps(() => xWing.encapsulate(publicKey, randomness));
  },
  async decapsulate(enc, seed) {
    requireSealingKey(enc.subarray(-X25519_KEM.encBytes));
    return inSteps(() => xWing.decapsulate(enc, seed));
  },
};

/** A public key's length tells its KEM. */
export const kemOf = (publicKey: Uint8Array): Kem => (publicKey.length === KEM_KEY_BYTES ? X_WING_KEM : X25519_KEM);
