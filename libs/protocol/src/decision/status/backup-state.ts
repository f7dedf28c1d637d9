/** The state of one backup under one claim, derived from the votes and the owner's policy. */
import { addSeconds, isReached, latest } from '../../times.js';
import { findQuorumCertificate, type QuorumCertificate } from '../votes/certificate.js';
import { tallyBallot, type Ballot, type KnownVote } from '../votes/vote.js';
import { afterPause, type AppliedPause, type ClaimPause } from './claim-pause.js';
import type { HeirsProgress } from './heirs-progress.js';
import { restartNoticeEnd, type WaitStart } from './restarts.js';

/** The owner's release conditions, with the federation's defaults filled in. */
interface ReleaseTerms {
  readonly approvals: number;
  readonly delaySeconds: number;
}

export interface BackupFacts extends WaitStart {
  readonly claimId: string;
  /** From `ballotsOf`. */
  readonly ballots: readonly [Ballot<KnownVote>, ...Ballot<KnownVote>[]];
  /** The strictest conditions since the claim opened. */
  readonly terms: ReleaseTerms;
  /** The earliest end of the delay. */
  readonly notBefore?: number | null;
  /** From `extendedUntil`. */
  readonly extendedUntil?: number | null;
  readonly pause?: ClaimPause | undefined;
  /** Whether a veto holds. */
  readonly vetoed: boolean;
  /** Whether this node has released this backup to this claim. */
  readonly released: boolean;
  /** The present time, milliseconds since 1970. */
  readonly now: number;
}

export const CLAIMED_BACKUP_STATUSES = ['waiting', 'releasable', 'vetoed', 'released'] as const;

export interface BackupState {
  readonly status: (typeof CLAIMED_BACKUP_STATUSES)[number];
  readonly approvalsNeeded: number;
  readonly certificate: QuorumCertificate | null;
  /** End of the delay, in milliseconds since 1970; null without a certificate. */
  readonly releasableAt: number | null;
  /** Start of the delay, in milliseconds since 1970; absent before it starts. It moves when a wait starts again. */
  readonly waitingSince?: number;
  /** When its wait ended, if a paused node holds it back. The owner is shown this date, since the pause can end at any time. */
  readonly heldSince?: number;
  /** The earliest expiry for this item, if the claim has an override on it or the node has stood still. */
  readonly extendedUntil?: number;
  /** Present if the claim's pause has moved `releasableAt`. */
  readonly pause?: AppliedPause;
  /** Present for an inheritance claim. */
  readonly heirs?: HeirsProgress;
}

/**
 * Returns the time at which the claim reached `approvalsNeeded` approvals. Only effective approvals count, so
 * withdrawing one restarts the delay (promise 2).
 *
 * @returns milliseconds since 1970; null if there are too few
 */
export function enoughApprovalsAt(
  facts: { readonly claimId: string; readonly votes: readonly KnownVote[] },
  approvalsNeeded: number,
): number | null {
  const byTime = [...facts.votes].sort((a, b) => a.knownAt - b.knownAt);
  const { approvals } = tallyBallot({ votes: byTime }, facts.claimId);
  const knownAt = new Map(byTime.map((known) => [known.vote, known.knownAt]));
  const times = [...approvals.values()].map((approval) => knownAt.get(approval));
  return times[approvalsNeeded - 1] ?? null;
}

/** Derives a backup's state under a recovery. Its delay starts with the last approval that it needs (promise 2). */
export function backupState(facts: BackupFacts): BackupState {
  const { claimId, ballots, terms, pause, now, extendedUntil = null } = facts;
  const { ballot, certificate } = certifiedBallot(ballots, claimId, terms.approvals);
  const approvalsNeeded = ballot.config.size.effectiveApprovals(terms.approvals);
  const enoughAt = enoughApprovalsAt({ claimId, votes: ballot.votes }, approvalsNeeded);
  const waitingSince = enoughAt === null ? null : latest(enoughAt, facts.waitsFrom);
  const waitEnd =
    waitingSince === null
      ? null
      : latest(addSeconds(waitingSince, terms.delaySeconds), restartNoticeEnd(facts.afreshAt), facts.notBefore);
  const releasableAt = waitEnd === null ? null : afterPause(waitEnd, pause);
  const status = backupStatusOf(facts, isReached(releasableAt, now));
  return {
    status,
    approvalsNeeded,
    certificate,
    releasableAt,
    ...(waitingSince !== null && { waitingSince }),
    ...(extendedUntil !== null && { extendedUntil }),
    ...(pause && waitEnd !== null && { pause: { ...pause, waitEnd } }),
  };
}

/** Whether only further signatures of guardians can start an item's wait. */
export const lacksCertificate = ({ status, certificate }: BackupState): boolean =>
  status === 'waiting' && certificate === null;

/** A release is a fact that a later veto cannot hide (promise 10). Otherwise a veto outranks the wait (promise 3). */
export function backupStatusOf(
  { released, vetoed }: Pick<BackupFacts, 'released' | 'vetoed'>,
  isWaitOver: boolean,
): BackupState['status'] {
  if (released) return 'released';
  if (vetoed) return 'vetoed';
  return isWaitOver ? 'releasable' : 'waiting';
}

/** The oldest ballot with a certificate, since certificates survive epoch changes; otherwise the current ballot. */
function certifiedBallot(ballots: BackupFacts['ballots'], claimId: string, approvals: number) {
  for (const ballot of ballots) {
    const votes = ballot.votes.map(({ vote }) => vote);
    const certificate = findQuorumCertificate(votes, claimId, ballot.config.size, approvals);
    if (certificate !== null) return { ballot, certificate };
  }
  return { ballot: ballots.at(-1) ?? ballots[0], certificate: null };
}
