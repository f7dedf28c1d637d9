/** Guardians' signatures of overrides, and what revocations and corrections leave of them. Times are milliseconds since 1970. */
import type { GuardianStatement } from '../../membership/guardian-statement.js';
import type { Membership, SignedBy } from '../../membership/membership.js';
import { compareTimes, latest } from '../../times.js';
import { DAY_ENDS_AFTER_MS } from '../heirs/meetings.js';
import { correctionsOf } from '../votes/corrections.js';
import type { KnownVote } from '../votes/vote.js';
import { EARLIEST_ZONE_MS } from './override-date.js';
import type { KnownOverride } from './override-quorum.js';

/** One guardian's `dated-override`, and when this node received it. */
export interface DatedSignature extends Pick<
  KnownOverride,
  'guardian' | 'claimId' | 'backupId' | 'ownerKey' | 'by' | 'knownAt'
> {
  readonly statement: GuardianStatement<'dated-override'>;
}

export function datedSignatureOf(statement: DatedSignature['statement']): Omit<DatedSignature, 'knownAt'> {
  const { claimId, backupId, ownerKey } = statement.body;
  return { guardian: statement.by.index, claimId, backupId, ownerKey, by: statement.by, statement };
}

export type OverrideSignature = KnownOverride | DatedSignature;

/** One guardian's `override-revocation`, and when this node received it. */
export interface KnownRevocation {
  readonly statement: GuardianStatement<'override-revocation'>;
  readonly knownAt: number;
}

/** The statements about overrides under one claim. */
export interface OverrideStatements {
  readonly overrides: readonly OverrideSignature[];
  readonly revocations: readonly KnownRevocation[];
}

export const isDatedSignature = (signature: OverrideSignature): signature is DatedSignature =>
  signature.statement.body.type === 'dated-override';

/** A guardian's date of a theft; null if she says that there was none. */
interface Opinion {
  readonly by: SignedBy;
  readonly since: number | null;
}

/** For each config in which q guardians have an opinion: the q-th date in an order, counting each guardian's first. */
export function quorumDates(
  opinions: readonly Opinion[],
  order: 'earliest' | 'latest',
  membership: Membership,
): (number | null)[] {
  const ascending = opinions.toSorted((a, b) => compareTimes(a.since, b.since));
  return membership
    .byConfig(order === 'earliest' ? ascending : ascending.toReversed())
    .flatMap(({ config, signed }) => {
      const last = signed.find((_, at) =>
        config.size.hasApprovalQuorum(signed.slice(0, at + 1).map(({ by }) => by.index)),
      );
      return last === undefined ? [] : [last.since];
    });
}

/** A revocation is about the signatures made before it, so guardians can override the key again afterwards. */
export const isRevocationOf = ({ statement: { body } }: KnownRevocation, signature: OverrideSignature): boolean =>
  body.ownerKey === signature.ownerKey && body.issuedAt >= signature.statement.body.issuedAt;

/** The dates to which q guardians of one config have moved a signature. Null among them if they have revoked it. */
function movesOf(signature: OverrideSignature, revocations: readonly KnownRevocation[], membership: Membership) {
  const opinions = revocations
    .filter((each) => isRevocationOf(each, signature))
    .map(({ statement: { by, body } }) => ({ by, since: body.since ?? null }));
  return quorumDates(opinions, 'latest', membership);
}

export const isRevoked = (...args: Parameters<typeof movesOf>): boolean => movesOf(...args).includes(null);

/**
 * The latest day of death that q approvers have given since a signature, or gave at its time. Null unless the signature rests on
 * its guardian's day of death: an earlier date rests on the owner's report, and moves only with that.
 */
function findCertifiedDay(signature: DatedSignature, votes: readonly KnownVote[], membership: Membership) {
  const { since, issuedAt } = signature.statement.body;
  const given = votes.flatMap(({ vote }) => {
    if (vote.decision !== 'approve' || vote.statement.body.death === undefined) return [];
    const chain = correctionsOf(vote, [{ votes }]).map((each) => each.vote.statement.body);
    const standing = chain.findLastIndex((body) => body.issuedAt <= issuedAt);
    return chain.slice(Math.max(standing, 0)).flatMap(({ death }, at) => {
      const isPremise = vote.guardian === signature.guardian && standing >= 0 && at === 0;
      return death === undefined ? [] : { by: vote.by, since: Date.parse(death.date), isPremise };
    });
  });
  const restsOnDeath = given.some((day) => day.isPremise && since >= day.since - EARLIEST_ZONE_MS);
  return restsOnDeath ? latest(...quorumDates(given, 'latest', membership)) : null;
}

/**
 * The date that a signature counts for; null once it is revoked. Fewer than q cannot move it later (promise 1).
 *
 * Ada replaces Ben with Cara on 26 May, and dies on 15 July. Guardians mistype 24 May, take her change for a thief's, and override
 * her key for Ben. When they correct the day, the override moves to its end, or Ben would still inherit.
 */
export function signedDate(
  signature: DatedSignature,
  { revocations, votes }: Pick<OverrideStatements, 'revocations'> & { readonly votes: readonly KnownVote[] },
  membership: Membership,
): number | null {
  const dates = [signature.statement.body.since, ...movesOf(signature, revocations, membership)];
  const date = dates.sort(compareTimes).at(-1) ?? null;
  const diedOn = findCertifiedDay(signature, votes, membership);
  return date !== null && diedOn !== null && date < diedOn - EARLIEST_ZONE_MS ? diedOn + DAY_ENDS_AFTER_MS : date;
}

/**
 * The signatures that a further guardian would add to. The two types never form a quorum together, so a guardian who signed
 * an `override` is asked again once another has signed a date.
 */
export function currentSignatures(
  { overrides, revocations }: OverrideStatements,
  membership: Membership,
): OverrideSignature[] {
  const current = overrides.filter(
    (each) => membership.countsNow(each.by) && !isRevoked(each, revocations, membership),
  );
  const datedKeys = new Set(current.filter(isDatedSignature).map(({ ownerKey }) => ownerKey));
  return current.filter((each) => isDatedSignature(each) || !datedKeys.has(each.ownerKey));
}

/** The distinct pairs of an item and a key that some signatures are about. */
export function overrideSubjects(
  signatures: readonly OverrideSignature[],
): Pick<OverrideSignature, 'backupId' | 'ownerKey'>[] {
  return [...new Map(signatures.map((each) => [`${each.backupId}/${each.ownerKey}`, each])).values()];
}
