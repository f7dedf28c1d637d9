/** Guardians' X-Wing keys, which are too large for a config and are fetched by the digest in each card (docs/protocol/suites.md). */
import { canonicalize, decodeBase64url, encodeBase64url, requireKemKey, sha256, utf8 } from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { ProtocolError } from '../errors.js';
import { base64urlOf, kemKeyField } from '../statements/fields.js';
import type { GuardianCard } from './card.js';
import type { Guardian, ProposedConfig } from './config.js';
import { Membership, type ConfigChain } from './membership.js';
import { findKemDigest, suiteOf } from './suite.js';

const DIGEST_BYTES = 24;

/** One guardian's public keys for an epoch, and for the reshare that leads to it. */
export const kemKeys = z.object({ sealing: kemKeyField, reshare: kemKeyField });
export type KemKeys = z.infer<typeof kemKeys>;

/** POST /v1/federation/kem-keys: those of the requested keys that the node has. */
export const kemKeysRequest = z.object({ digests: z.array(base64urlOf(DIGEST_BYTES)).min(1).max(50) });
export const kemKeysResponse = z.object({ keys: z.array(kemKeys).max(50) });

/** The digest of a guardian's X-Wing keys, in its card. */
export function kemDigestOf({ sealing, reshare }: KemKeys): string {
  const digest = sha256(utf8(`wardkeep/2/kem-keys\n${canonicalize({ kem: 'x-wing', sealing, reshare })}`));
  return encodeBase64url(digest.subarray(0, DIGEST_BYTES));
}

/** The digests of the keys that sealing in a config needs: none in suite 1. */
export function kemDigestsOf(config: Pick<ProposedConfig, 'guardians'>): string[] {
  return suiteOf(config) === 'wardkeep-2' ? config.guardians.flatMap(({ card }) => findKemDigest(card) ?? []) : [];
}

/** Indexes untrusted keys by their digest. */
export const byKemDigest = (keys: readonly KemKeys[]): Map<string, KemKeys> =>
  new Map(keys.map((each) => [kemDigestOf(each), each]));

/**
 * Selects and checks the keys that a card names. One unusable key would make every enrolment and claim fail.
 *
 * @param known - from {@link byKemDigest}
 * @throws ProtocolError CARD_INVALID
 */
export function getKemKeys(card: GuardianCard, known: ReadonlyMap<string, KemKeys>): KemKeys {
  const keys = known.get(findKemDigest(card) ?? '');
  if (keys === undefined) throw new ProtocolError('CARD_INVALID', `X-Wing keys of ${card.body.name} are missing`);
  try {
    for (const key of [keys.sealing, keys.reshare]) requireKemKey(decodeBase64url(key));
  } catch (cause) {
    throw new ProtocolError('CARD_INVALID', `X-Wing keys of ${card.body.name} are invalid`, { cause });
  }
  return keys;
}

/**
 * Gives the current guardians their X-Wing keys, so that backups, plans and claims made with the result use suite 2.
 * Without it they use suite 1. A suite 1 membership is returned unchanged.
 *
 * @param keys - untrusted, from any node
 * @throws ProtocolError CARD_INVALID if a guardian's keys are missing or invalid
 */
export function withKemKeys(membership: Membership, keys: readonly KemKeys[]): Membership {
  const { current, chain, instances, terms, agreed, own } = membership;
  if (suiteOf(current) === 'wardkeep-1') return membership;
  const known = byKemDigest(keys);
  const guardians = current.guardians.map((each) => ({ ...each, kemKey: getKemKeys(each.card, known).sealing }));
  const keyed = chain.map((step) => (step.config === current ? { ...step, config: { ...current, guardians } } : step));
  return new Membership({ chain: keyed as unknown as ConfigChain, instances, terms, agreed, own });
}

/** The key to which a guardian's parcels are sealed. */
export const recipientKeyOf = ({ kemKey, sealingKey }: Guardian): string => kemKey ?? sealingKey;
