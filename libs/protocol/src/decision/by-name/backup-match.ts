/**
 * A backup that is locked by a name has no sentence to keep a namesake out, so guardians must match it to the claim on more
 * than papers (docs/protocol/by-name.md). Times are milliseconds since 1970.
 */
import { isLockedByName } from '../../statements/wordless-paths.js';
import type { GuardianIndex } from '../../membership/federation-size.js';
import { earliest } from '../../times.js';
import type { HeirsTerms } from '../conditions/heirs-terms.js';
import { approvalsForHeirs } from '../heirs/heirs-certificate.js';
import type { BackupMatch, ClaimBallots, ClaimRecord } from '../owner/records.js';
import type { VersionState } from '../owner/versions.js';
import type { SeedDoubt } from '../seed-doubt.js';
import { enoughApprovalsAt, type BackupState } from '../status/backup-state.js';
import type { Target } from '../target.js';
import { hasLatestCutoff } from '../votes/cutoff.js';
import { matchesIn, onlyMatchers } from '../votes/matched-ballot.js';
import { tallyBallot, type Ballot, type KnownVote } from '../votes/vote.js';

/** How far guardians have matched a version that needs it. */
export interface ByName {
  /** The matches of guardians who approve the claim, unless they are cut off. */
  readonly matches: readonly BackupMatch[];
  /** The guardians who need not match it again. After a quorum was lowered, an incomplete one starts anew. */
  readonly matchedBy: readonly number[];
  /** Whether as many guardians have matched it as must approve. Until then the claimant learns nothing of it. */
  readonly isMatched: boolean;
  /** From `withDoubts`. */
  readonly doubt: SeedDoubt | null;
}

type Matching = Pick<ClaimRecord, 'claimId' | 'ballots' | 'backupMatches'>;
type Subject = Pick<Target, 'item' | 'needsMatch'>;

/** A version without a sentence needs a match on either path, and for either kind of claim (promise 1). */
export const needsMatch = (version: Pick<VersionState, 'paths'>): boolean => isLockedByName(version);

const matchesOf = ({ backupMatches = [] }: Matching, backupId: string): BackupMatch[] =>
  backupMatches.filter((each) => each.backupId === backupId);

/** Only the approvals of guardians who have matched such a version count for it, so its wait starts with the last match. */
export function ballotsFor(subject: Subject, claim: Matching): ClaimBallots {
  if (!subject.needsMatch) return claim.ballots;
  const matches = matchesOf(claim, subject.item.record.backupId);
  const [first, ...later] = claim.ballots;
  return [onlyMatchers(first, matches), ...later.map((ballot) => onlyMatchers(ballot, matches))];
}

/**
 * The earliest time at which any node can have had q matches; null if there are fewer, or none are needed. Nodes certify a
 * backup for heirs only once, and may have done so for another version before anybody matched this one (promise 2).
 */
export function findMatchedAt(subject: Subject, claim: Matching): number | null {
  if (!subject.needsMatch) return null;
  const signed = matchesOf(claim, subject.item.record.backupId).map((each) => ({
    ...each,
    knownAt: Math.min(each.issuedAt, each.knownAt),
  }));
  const times = claim.ballots.map((ballot) => {
    const { votes } = onlyMatchers({ ...ballot, votes: ballot.votes.map((each) => ({ ...each, knownAt: 0 })) }, signed);
    return enoughApprovalsAt({ claimId: claim.claimId, votes }, ballot.config.size.approvalThreshold);
  });
  return earliest(...times);
}

/** A backup's matches that count in a ballot, by each guardian who approves the claim. */
export function countedMatches(
  ballot: Ballot<KnownVote>,
  claim: Matching,
  backupId: string,
): ReadonlyMap<GuardianIndex, readonly BackupMatch[]> {
  const recent = matchesIn(ballot, matchesOf(claim, backupId));
  const approvers = [...tallyBallot(ballot, claim.claimId).approvals.keys()];
  const entries = approvers.map((index) => [index, recent.filter(({ by }) => by.index === index)] as const);
  return new Map(entries.filter(([, own]) => own.length > 0));
}

/** Null for a version that needs no match. */
export function byNameOf(
  subject: Subject,
  claim: Matching,
  { state, terms }: { readonly state: BackupState; readonly terms: HeirsTerms | null },
): ByName | null {
  if (!subject.needsMatch) return null;
  const tallies = claim.ballots.map((ballot) => ({
    ballot,
    counted: countedMatches(ballot, claim, subject.item.record.backupId),
  }));
  const hasEnoughForHeirs = ({ ballot, counted }: (typeof tallies)[number]): boolean => {
    if (terms === null) return false;
    const { needed, barred } = approvalsForHeirs(terms, ballot.config);
    return [...counted.keys()].filter((index) => !barred.has(index)).length >= needed;
  };
  const isMatched = state.status === 'released' || state.certificate !== null || tallies.some(hasEnoughForHeirs);
  const standing = tallies.filter(({ ballot }) => isMatched || hasLatestCutoff(ballot, claim.ballots));
  return {
    matches: [...new Set(tallies.flatMap(({ counted }) => [...counted.values()].flat()))],
    matchedBy: [...new Set(standing.flatMap(({ counted }) => [...counted.keys()]))],
    isMatched,
    doubt: null,
  };
}

/** Whether a version must be kept from the claimant, because its id is a ground for matching it (promise 10). */
export const isUnmatched = ({ byName }: { readonly byName: ByName | null }): boolean => byName?.isMatched === false;
