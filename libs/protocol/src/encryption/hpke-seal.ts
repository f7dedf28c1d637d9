/** Public-key encryption to one recipient, bound to a context (HPKE, RFC 9180). */
import {
  canonicalize,
  concatBytes,
  decodeBase64url,
  encodeBase64url,
  hkdfSha512,
  hpkeOpen,
  hpkeSeal,
  padPadme,
  sha256,
  unpadPadme,
  utf8,
  type SealingKeyPair,
  kemOf,
  CryptoError,
} from '@wardkeep/crypto/internal';

/** A recipient's key pair, or all those to which a message may be sealed, the likeliest first. */
export type OpeningKeys = SealingKeyPair | readonly SealingKeyPair[];

/** The context of a sealed message. Every field goes into the HPKE `info`. */
export interface SealContext {
  /** Purpose, such as "parcel", "claim-parcel", "release". */
  readonly type: string;
  readonly federationId: string;
  readonly epoch: number;
  /** Key of the sender, base64url. */
  readonly sender: string;
  /** X25519 or X-Wing key of the recipient, base64url. */
  readonly recipient: string;
  /** Id of the statement that the message belongs to. */
  readonly subject: string;
}

/**
 * Pads (Padmé) and encrypts bytes to the context's recipient.
 *
 * @param seed - 32 secret bytes that make the output deterministic: the ephemeral key is derived from the seed, the
 *   context and the plaintext. Omit it for a random ephemeral key
 * @returns enc ‖ ciphertext, base64url
 * @throws CryptoError HPKE_FAILED if the recipient's key is invalid
 */
export async function sealTo(context: SealContext, plaintext: Uint8Array, seed?: Uint8Array): Promise<string> {
  const [info, padded] = [infoOf(context), padPadme(plaintext)];
  const recipient = decodeBase64url(context.recipient);
  // Derive from the plaintext too: two plaintexts under one ephemeral key would leak both.
  const ephemeral = seed && hkdfSha512(seed, sha256(padded), info, kemOf(recipient).randomBytes);
  const sealed = await hpkeSeal(recipient, info, new Uint8Array(), padded, ephemeral);
  return encodeBase64url(sealed);
}

/**
 * Decrypts the output of {@link sealTo}. Given several key pairs, it tries each as the context's recipient.
 *
 * @throws CryptoError HPKE_FAILED if the key, the context or the bytes differ
 */
export async function openSealed(context: SealContext, keys: OpeningKeys, sealed: string): Promise<Uint8Array> {
  if ('publicKey' in keys)
    return unpadPadme(await hpkeOpen(keys, infoOf(context), new Uint8Array(), decodeBase64url(sealed)));
  let cause: unknown;
  for (const keyPair of keys) {
    try {
      return await openSealed({ ...context, recipient: encodeBase64url(keyPair.publicKey) }, keyPair, sealed);
    } catch (error) {
      if (!(error instanceof CryptoError) || error.code !== 'HPKE_FAILED') throw error;
      cause = error;
    }
  }
  throw new CryptoError('HPKE_FAILED', 'sealed bytes open under none of the keys', { cause });
}

/** SHA-256 of a sealed message, base64url. */
export function sealedDigest(sealed: string): string {
  return encodeBase64url(sha256(decodeBase64url(sealed)));
}

/**
 * The HPKE `info` of a sealed message: its type and context. The types are `parcel`, `plan-key`, `plan-key-copy`,
 * `claim-parcel`, `evidence-keys`, `release`, `estate-record`, `reshare` and `reshare-answer`.
 */
function infoOf({ type, federationId, epoch, sender, recipient, subject }: SealContext): Uint8Array {
  const bound = canonicalize({ federationId, epoch, sender, recipient, subject });
  return concatBytes(utf8(`wardkeep/1/seal/${type}`), utf8(bound));
}
