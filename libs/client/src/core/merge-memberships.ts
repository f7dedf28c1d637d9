/** Verifies and merges the memberships that different nodes return. */
import { lruCache } from '@wardkeep/crypto/internal';
import {
  membershipRecord,
  parseEnvelopeOf,
  toMembershipRecord,
  verifyMembership,
  withInstances,
  type ChainedConfig,
  type FederationId,
  type Instance,
  type Membership,
  type MembershipRecord,
  verifyMembershipInSteps,
} from '@wardkeep/protocol/internal';
import { FederationSplitError } from './errors.js';
import { hasForgottenKeyOf } from './forgotten-keys.js';

/** A record has dozens of signatures, and honest nodes return identical records. Invalid records take no place. */
const verified = lruCache<string, Membership>(16);
const verifying = new Map<string, Promise<Membership>>();

function remember(key: string, membership: Membership): Membership {
  verified.set(key, membership);
  return membership;
}

/** Memoized `verifyMembership`, with the same errors. */
export function verifiedMembership(record: MembershipRecord, federationId: FederationId): Membership {
  const key = JSON.stringify([federationId, record]);
  return verified.get(key) ?? remember(key, verifyMembership(membershipRecord.parse(record), federationId));
}

/** As {@link verifiedMembership}, for a record that may be new. Concurrent calls share the work. */
export async function verifiedMembershipInSteps(
  record: MembershipRecord,
  federationId: FederationId,
): Promise<Membership> {
  const key = JSON.stringify([federationId, record]);
  const known = verified.get(key) ?? verifying.get(key);
  if (known !== undefined) return known;
  const work = verifyMembershipInSteps(membershipRecord.parse(record), federationId);
  verifying.set(key, work);
  try {
    return remember(key, await work);
  } finally {
    verifying.delete(key);
  }
}

/**
 * Merges two memberships of one federation: the longer chain, the acknowledged instances of both, and the newer terms.
 * A node that knows less is not faulty. Extra instances are verified on top of the longer chain, because copying them
 * could store one before its prerequisites and make the stored record unreadable.
 *
 * A membership that a later restore has made the federation forget adds nothing, because no node has its keys any more.
 *
 * @throws FederationSplitError if the chains fork: one config has two certified successors, or two certified contents
 */
export function mergeMemberships(a: Membership, b: Membership): Membership {
  if (forkIndex(a, b) >= 0) throw splitError(a, b);
  const [newer, older] = b.chain.length > a.chain.length ? [b, a] : [a, b];
  if (hasForgottenKeyOf(newer, older)) return newer;
  if (older.current.id === newer.current.id && hasForgottenKeyOf(older, newer)) return older;
  const known = new Set(newer.instances.map(instanceKey));
  const others = older.instances.filter((instance) => !known.has(instanceKey(instance))).map(({ proof }) => proof);
  const terms = newestTerms(newer, older);
  if (others.length === 0 && terms === newer.terms) return newer;
  return withInstances(newer.with({ terms }), others, { partial: true });
}

/** The error for two conflicting memberships. Two quorums always intersect, so it names those that voted for both. */
export function splitError(a: Membership, b: Membership): FederationSplitError {
  const at = forkIndex(a, b);
  const [one, other] = [votersOf(a.chain[at]), votersOf(b.chain[at])];
  const equivocators = (a.chain[at - 1]?.config.guardians ?? [])
    .filter(({ index }) => one.has(index) && other.has(index))
    .map(({ index, name }) => ({ index, name }));
  return new FederationSplitError(a.federationId, toMembershipRecord(a), toMembershipRecord(b), equivocators);
}

/** The first position at which two chains differ; -1 if one is a prefix of the other. */
const forkIndex = (a: Membership, b: Membership): number =>
  a.chain.slice(0, b.chain.length).findIndex((step, at) => decisionKey(step) !== decisionKey(b.chain[at]));

const votersOf = (step: ChainedConfig | undefined): ReadonlySet<number> =>
  new Set(step?.certificate?.proof.map((text) => parseEnvelopeOf(text, 'reshare-vote').body.signer.index));

/** Includes the reshare's result: certificates for the same config with different backup parts also conflict. */
const decisionKey = (step: ChainedConfig | undefined): string =>
  JSON.stringify([step?.config.id, step?.certificate?.reshareId, step?.certificate?.courseId, step?.certificate?.root]);

const instanceKey = ({ epoch, index, generation }: Instance): string =>
  [epoch, index, generation].map((number) => String(number)).join('/');

function newestTerms({ current, terms }: Membership, older: Membership): Membership['terms'] {
  const other = older.terms?.configId === current.id ? older.terms : null;
  return other !== null && other.number > (terms?.number ?? 0) ? other : terms;
}

/** Maps every signing key of the current and previous config's guardians to its index, newest first. */
export function announcerKeys(membership: Membership): ReadonlyMap<string, number> {
  return new Map(
    membership.configsInUse.flatMap((config) =>
      config.guardians.flatMap((guardian) =>
        membership.keysOf(config, guardian).map((key) => [key, guardian.index] as const),
      ),
    ),
  );
}
