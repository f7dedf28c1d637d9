/** The evidence that a will belongs to the claimant of a recovery, who cannot open it. Times are milliseconds since 1970. */
import { isLockedByName } from '../statements/wordless-paths.js';
import { earliest } from '../times.js';
import { isTakenByName, reachable, takeOversOf } from './owner/key-chain.js';
import type { ItemState, OwnerState } from './owner/owner-state.js';
import type { ClaimRecord } from './owner/records.js';
import type { VersionState } from './owner/versions.js';
import { hasLatestCutoff } from './votes/cutoff.js';
import { onlyMatchers } from './votes/matched-ballot.js';
import type { Ballot, KnownVote } from './votes/vote.js';

export interface WillLink {
  readonly kind: 'backup' | 'match' | null;
  /** When the first evidence of either kind arrived, or null. */
  readonly linkedAt: number | null;
  /** When the claim took over a backup of the will's key, or null. */
  readonly provenAt: number | null;
  /** Whether the claim covers a backup whose take-over would prove the link. */
  readonly hasBackup: boolean;
  /** The claim's ballots, without the approvals of guardians that have not matched the will. */
  readonly matchedBallots: readonly Ballot<KnownVote>[];
  /** The indexes of the approving guardians whose matches count. */
  readonly matchedBy: readonly number[];
  /** Those of them who have matched since a quorum was last lowered. */
  readonly recentlyMatchedBy: readonly number[];
}

/**
 * A claimant is linked to a will by taking over a backup of the same key, or by the match of a guardian who approves her claim.
 * Her name alone is not enough, because another owner can have the same one (promise 1).
 */
export function willLinkOf(item: ItemState, owner: OwnerState, claim: ClaimRecord): WillLink {
  const { backupId, ownerKey } = item.record;
  const { provenAt, hasBackup } = findProof(item, owner, claim);
  const matches = (claim.wills?.matches ?? []).filter(
    (each) => each.backupId === backupId && each.ownerKey === ownerKey,
  );
  const matchedBallots = claim.ballots.map((ballot) => onlyMatchers(ballot, matches));
  const approvalsIn = (ballots: readonly Ballot<KnownVote>[]): KnownVote[] =>
    ballots.flatMap(({ votes }) => votes.filter((each) => isUpheld(each, votes)));
  const approvals = approvalsIn(matchedBallots);
  const recent = approvalsIn(matchedBallots.filter((ballot) => hasLatestCutoff(ballot, matchedBallots)));
  const linkedAt = earliest(provenAt, ...approvals.map(({ knownAt }) => knownAt));
  const matchers = { matchedBy: signersOf(approvals), recentlyMatchedBy: signersOf(recent) };
  const link = { linkedAt, provenAt, hasBackup, matchedBallots, ...matchers };
  if (provenAt !== null) return { kind: 'backup', ...link };
  return { kind: linkedAt === null ? null : 'match', ...link };
}

/**
 * Finds when the claim opened and took over a version that was signed by the will's key, or by a key that succeeded it in the
 * same way. Who held that backup is irrelevant: anyone can plant one and hand it to any key. A version that is locked
 * by a name proves nothing, not even as a link: whoever knows her number could otherwise reach her will.
 */
function findProof(item: ItemState, owner: OwnerState, { claimId, covers }: ClaimRecord) {
  const recoveries = owner.items.flatMap(({ record }) =>
    takeOversOf(record).flatMap((act) => {
      const opened = record.commits.find(({ manifestId }) => manifestId === act.manifestId);
      if (opened === undefined || act.isUnopened === true || isTakenByName(record, act)) return [];
      return [{ ...act, madeBy: opened.by, isInForce: record.ownerKey === act.by }];
    }),
  );
  const keys = reachable(item.record.ownerKey, (key) =>
    recoveries.filter(({ madeBy }) => madeBy === key).map(({ by }) => by),
  );
  const proofs = recoveries.filter((each) => each.claimId === claimId && each.isInForce && keys.has(each.madeBy));
  const isProof = ({ isCurrent, paths, manifestId, madeBy }: VersionState): boolean =>
    isCurrent &&
    paths.recovery !== undefined &&
    !isLockedByName({ paths }) &&
    covers.has(manifestId) &&
    keys.has(madeBy);
  return {
    provenAt: earliest(...proofs.map(({ receivedAt }) => receivedAt)),
    hasBackup: owner.items.some(({ versions }) => versions.some(isProof)),
  };
}

const signersOf = (votes: readonly KnownVote[]): number[] => [...new Set(votes.map(({ vote }) => vote.by.index))];

const isUpheld = ({ vote: { by } }: KnownVote, votes: readonly KnownVote[]): boolean =>
  votes.every(({ vote }) => vote.by.index !== by.index || vote.decision === 'approve');
