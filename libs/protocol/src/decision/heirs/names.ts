/** Which names of the deceased are searched for backups (docs/protocol/inheritance.md). Times are milliseconds since 1970. */
import { ProtocolError } from '../../errors.js';
import type { GuardianStatement } from '../../membership/guardian-statement.js';
import type { Body } from '../../statements/registry.js';
import { earliest, latest } from '../../times.js';
import { countsIn, hasLatestCutoff } from '../votes/cutoff.js';
import { tallyBallot, type Ballot, type Vote } from '../votes/vote.js';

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
  /** The approvers, of any config, who have read the name in a document and need not say so again. */
  readonly confirmedBy: readonly number[];
  /** Set if some approvers have read it, but a quorum was lowered before enough had. */
  readonly hasLapsed?: true;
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
  const relevant = confirmations.filter(
    ({ confirmation: { body } }) => body.claimId === claimId && body.nameDigest === digest,
  );
  const tallies = ballots.map((ballot) => {
    const counted = relevant.filter(({ confirmation }) => countsIn(ballot, confirmation));
    const readers = [...tallyBallot(ballot, claimId).approvals.values()].flatMap((approval) => {
      const { death, issuedAt } = approval.statement.body;
      const later = counted.filter(({ confirmation }) => confirmation.by.index === approval.guardian);
      const isInVote = death?.names.includes(digest) === true;
      const confirmedAt = earliest(...later.map(({ knownAt }) => knownAt));
      if (!isInVote && confirmedAt === null) return [];
      // A node that was offline receives the votes late, which must not lengthen the wait.
      const approvedAt = Math.min(issuedAt, ballot.votes.find(({ vote }) => vote === approval)?.knownAt ?? issuedAt);
      return { guardian: approval.guardian, at: isInVote ? approvedAt : latest(approvedAt, confirmedAt) };
    });
    return { ballot, readers, reachedAt: ballot.config.size.quorumReachedAt(readers.map(({ at }) => at)) };
  });
  const searchedSince = earliest(...tallies.map(({ reachedAt }) => reachedAt));
  const inForce = tallies.filter(({ ballot }) => searchedSince !== null || hasLatestCutoff(ballot, ballots));
  const confirmedBy = new Set(inForce.flatMap(({ readers }) => readers.map(({ guardian }) => guardian)));
  const hasLapsed = tallies.some((each) => each.readers.length > 0 && !inForce.includes(each));
  return {
    digest,
    confirmedBy: [...confirmedBy].sort((a, b) => a - b),
    searchedSince,
    ...(hasLapsed && { hasLapsed }),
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
