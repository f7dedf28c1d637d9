/**
 * A claimant's X-Wing key. The signed statements have no field for it, so the key travels beside a request whose signed
 * nonce is its hash (docs/protocol/suites.md).
 */
import {
  decodeBase64url,
  encodeBase64url,
  hkdfSha512,
  kemKeyPairFromSeed,
  requireKemKey,
  sha256,
  utf8,
  type Rng,
  type SealingKeyPair,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { ProtocolError } from '../errors.js';
import { kemKeyField, nonceField } from '../statements/fields.js';

/** The key to seal the response's secrets to. Nothing of a suite 2 backup is sealed to another key. */
export const kemOffer = z.object({ key: kemKeyField, salt: nonceField });
export type KemOffer = z.infer<typeof kemOffer>;

/** Make one for each request, because its salt keeps the nonce unique. */
export function buildKemOffer({ publicKey }: SealingKeyPair, rng: Rng): KemOffer {
  return { key: encodeBase64url(publicKey), salt: encodeBase64url(rng.bytes(32)) };
}

/** The nonce of a claimant's request, which binds an X-Wing key to its signatures. */
const nonceOf = ({ key, salt }: KemOffer): string =>
  encodeBase64url(sha256(utf8(`wardkeep/2/kem-offer\n${salt}\n${key}`)));

/** The nonce for a claim query or release request: random, unless it binds an offer. */
export const requestNonce = (offer: KemOffer | undefined, rng: Rng): string =>
  offer === undefined ? encodeBase64url(rng.bytes(32)) : nonceOf(offer);

/**
 * @param nonce - of the verified request
 * @returns the key; null without an offer
 * @throws ProtocolError WRONG_NONCE if the request's signers did not choose this key; CLAIM_INVALID if it is unusable
 */
export function verifyKemOffer(offer: KemOffer | undefined, nonce: string): string | null {
  if (offer === undefined) return null;
  if (nonceOf(offer) !== nonce) throw new ProtocolError('WRONG_NONCE', 'request was not signed for this X-Wing key');
  try {
    requireKemKey(decodeBase64url(offer.key));
  } catch (cause) {
    throw new ProtocolError('CLAIM_INVALID', 'X-Wing key of the request is invalid', { cause });
  }
  return offer.key;
}

/** Derives the X-Wing key of a claim's queries from its Ed25519 seed, of which a discrete logarithm reveals only a hash. */
export function sessionKemKeyPair(sessionKey: SigningKey): SealingKeyPair {
  const seed = sessionKey.seed();
  const derived = hkdfSha512(seed.reveal(), new Uint8Array(), utf8('wardkeep/2/session-kem'), 32);
  const pair = kemKeyPairFromSeed(derived);
  seed.wipe();
  derived.fill(0);
  return pair;
}
