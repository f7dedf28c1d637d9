/** Which names of the deceased are searched for backups (docs/protocol/inheritance.md). Times are milliseconds since 1970. */
import { ProtocolError } from '../../errors.js';
import type { GuardianIndex } from '../../membership/federation-size.js';
import type { GuardianStatement } from '../../membership/guardian-statement.js';
import type { Body } from '../../statements/registry.js';
import { earliest, latest } from '../../times.js';
import { firstTrustedEpoch, tallyBallot, type Ballot, type Vote } from '../votes/vote.js';

/** A guardian's confirmation of a name, and the time at which this node accepted it. */
export interface KnownConfirmation {
  readonly confirmation: GuardianStatement<'name-confirmation'>;
  readonly knownAt: number;
}

export interface NameFacts {
  readonly claimId: string;
  /** From `ballotsOf`. */
  readonly ballots: readonly Ballot<{ readonly vote: Vote; readonly knownAt?: number }>[];
  readonly confirmations: readonly KnownConfirmation[];
}

export interface NameState {
  readonly digest: string;
  /** The approvers, of any config, who have read the name in a document. */
  readonly confirmedBy: readonly number[];
  /** When q approvers of one config had; null if too few have. */
  readonly searchedSince: number | null;
}

/** The digests of the names that a claim gives for the owner, in its order. */
export const claimedNames = ({ identityDigest, otherDigests = [] }: Body<'claim'>): string[] => [
  identityDigest,
  ...otherDigests,
];

/**
 * Guardians cannot widen a claim: only the owners under its own names were warned when it was admitted.
 *
 * @throws ProtocolError WRONG_SUBJECT
 */
export function requireClaimedName({ nameDigest }: Body<'name-confirmation'>, claim: Body<'claim'>): void {
  if (claim.kind !== 'inheritance' || !claimedNames(claim).includes(nameDigest))
    throw new ProtocolError('WRONG_SUBJECT', 'the claim does not give this name for a deceased');
}

/** Counts the guardians whose standing approval lists a name, or who approve and have confirmed it since. */
export function nameStateOf(digest: string, { claimId, ballots, confirmations }: NameFacts): NameState {
  const trustedSince = firstTrustedEpoch(ballots);
  const relevant = confirmations.filter(
    ({ confirmation: { body, by } }) =>
      body.claimId === claimId && body.nameDigest === digest && by.epoch >= trustedSince,
  );
  const confirmedBy = new Set<GuardianIndex>();
  const quorums = ballots.flatMap((ballot) => {
    const times = [...tallyBallot(ballot, claimId).approvals.values()].flatMap((approval) => {
      const { death, issuedAt } = approval.statement.body;
      const later = relevant.filter(({ confirmation }) => confirmation.by.index === approval.guardian);
      const isInVote = death?.names.includes(digest) === true;
      const confirmedAt = earliest(...later.map(({ knownAt }) => knownAt));
      if (!isInVote && confirmedAt === null) return [];
      confirmedBy.add(approval.guardian);
      // A node that was offline receives the votes late, which must not lengthen the wait.
      const approvedAt = Math.min(issuedAt, ballot.votes.find(({ vote }) => vote === approval)?.knownAt ?? issuedAt);
      return isInVote ? approvedAt : latest(approvedAt, confirmedAt);
    });
    return ballot.config.size.quorumReachedAt(times) ?? [];
  });
  return {
    digest,
    confirmedBy: [...confirmedBy].sort((a, b) => a - b),
    searchedSince: earliest(...quorums),
  };
}

/** The digests of the names that q guardians have confirmed, and since when. Only these find backups (promise 1). */
export function confirmedNames(facts: NameFacts): ReadonlyMap<string, number> {
  const mentioned = new Set([
    ...facts.ballots.flatMap(({ votes }) => votes.flatMap(({ vote }) => vote.statement.body.death?.names ?? [])),
    ...facts.confirmations.map(({ confirmation }) => confirmation.body.nameDigest),
  ]);
  return new Map(
    [...mentioned].flatMap((digest) => {
      const { searchedSince } = nameStateOf(digest, facts);
      return searchedSince === null ? [] : [[digest, searchedSince] as const];
    }),
  );
}
