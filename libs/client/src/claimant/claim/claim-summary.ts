/** Summarises a claim from the guardians' responses, for the claimant and for joined heirs. */
import {
  ballotsOf,
  isClosedStatus,
  tallyBallot,
  type ClaimStatus,
  type FederationSize,
  type GuardianIndex,
  type StatementId,
  type Tally,
  type Vote,
  type VoteReason,
  VOIDING_CAUSES,
  type AwaitedGuardians,
} from '@wardkeep/protocol/internal';
import {
  groupByAgreement,
  culpritsOf,
  thresholdTime,
  summarizeOutcomes,
  quorumError,
  type Dispute,
  type GuardianOutcome,
} from '../../core/index.js';
import { awaitedIn } from '../../core/awaited-guardians.js';
import type { ClaimParticipant } from './claim-session.js';
import { disputeIn } from './dispute.js';
import { hasUnmatchedIn } from './doubt.js';
import { type HeirsBackupStatus, type JoinedHeir, unconfirmedNamesIn } from './heirs-status.js';
import type { QueriedClaim } from './query-claim.js';
import { believedCount } from './readiness.js';
import { unavailableIn } from './unavailable.js';

/** One guardian's vote. A guardian that revoked its approval has two. */
export interface GuardianDecision {
  readonly guardian: GuardianIndex;
  readonly decision: 'approve' | 'reject';
  /** Milliseconds since 1970, by the guardian's clock. */
  readonly decidedAt: number;
  /** The reason for a rejection; null for an approval or if none was given. */
  readonly reason: VoteReason | null;
}

/** The status and votes of a claim. */
export interface ClaimSummary {
  readonly claimId: StatementId;
  readonly status: ClaimStatus;
  /** Distinct guardians with an unrevoked approval that this device verified. */
  readonly approvals: readonly GuardianIndex[];
  readonly rejections: readonly GuardianIndex[];
  readonly approvalsNeeded: number;
  /** Every verified vote, oldest first. */
  readonly decisions: readonly GuardianDecision[];
  readonly expiresAt: number;
  /** Present while t guardians report that someone has paused the claim. Its dates include the extra week. */
  readonly hasPause?: true;
  /**
   * Present while t guardians report that earlier approvals no longer count, and the claimant has to ask for them again. `theft`: a
   * guardian's machine was stolen. `restart`: guardians were restored from copies. `lower-quorum`: their number or threshold changed.
   */
  readonly voidedBy?: 'theft' | 'restart' | 'lower-quorum';
  /**
   * Present while no release date is known, because restored guardians have yet to restart all waits. Show whom the claimant is
   * waiting for, and none of the report's release dates: they are lower bounds that move on with the clock.
   */
  readonly awaitedGuardians?: AwaitedGuardians;
  /** Present if an item is disputed; of several, the dispute that ends first. If `status` is `vetoed`, show this instead. */
  readonly dispute?: Dispute;
  /** The unmet conditions of each backup, once enough guardians have approved; null for a recovery claim. */
  readonly heirs: readonly HeirsBackupStatus[] | null;
  /**
   * Backups that this claim cannot open, most pressing first; absent if there are none. `left-behind`: a reshare did not
   * transfer it. `after-release`: it was committed after a release to this claim, and needs a new claim. So does
   * `expired`: the time to open it is over, although `backups` still lists it. `renamed`: its owner key has moved this
   * backup or will to another name, which guardians can undo with an override.
   */
  readonly unavailable?: readonly {
    readonly backupId: string;
    readonly reason: 'damaged' | 'renamed' | 'after-release' | 'expired' | 'left-behind' | 'deleted';
  }[];
  /**
   * The names of the deceased that are not searched although the claim is approved, because too few guardians have seen
   * them in a document: 0 is the claim's `identity`, 1 and 2 are its `otherNames`. Absent if there are none.
   */
  readonly unconfirmedNames?: readonly number[];
  /** Set if the name has backups without a sentence that too few guardians have matched to this claim. They still can. */
  readonly hasUnmatched?: true;
  /** Joined heirs that at least t guardians report, oldest first. */
  readonly joins: readonly JoinedHeir[];
  readonly guardians: readonly GuardianOutcome[];
  readonly culprits: ReturnType<typeof culpritsOf>;
  /** Milliseconds by which the device's clock is ahead of the times in this report, if it is wrong. */
  readonly clockCorrectedMs?: number;
}

/** @throws TooFewGuardiansError if there is no response; RefusedError if guardians agree on a rejection */
export function summarizeClaim(participant: ClaimParticipant, queried: QueriedClaim): ClaimSummary {
  const { responses, outcomes } = queried;
  if (responses.size === 0) throw quorumError('query-claim', 1, outcomes);
  const reports = [...responses].map(([index, value]) => ({ index, value }));
  const tally = tallyVotes(participant, queried);
  const expiries = reports.map(({ value }) => value.expiresAt);
  const unavailable = unavailableIn(queried, participant.federation.config.size);
  const unconfirmedNames = unconfirmedNamesIn(responses, participant.federation.config);
  const pausing = reports.filter(({ value }) => value.hasPause === true).map(({ index }) => index);
  const voidedBy = VOIDING_CAUSES.find((cause) =>
    participant.federation.config.size.hasRecoverQuorum(
      reports.filter(({ value }) => value.voidedBy === cause).map(({ index }) => index),
    ),
  );
  return {
    claimId: participant.claimId,
    status: statusIn(responses, participant.federation.config.size) ?? statusByVotes(tally),
    approvals: [...tally.approvals.keys()].sort((a, b) => a - b),
    rejections: [...tally.rejecters].sort((a, b) => a - b),
    approvalsNeeded: tally.size.approvalThreshold,
    decisions: decisionsIn(queried.votes),
    expiresAt: thresholdTime(expiries, 1) ?? 0,
    heirs: queried.heirs?.filter(({ backupId }) => unavailable.every((each) => each.backupId !== backupId)) ?? null,
    ...(unavailable.length === 0 ? {} : { unavailable }),
    ...(unconfirmedNames.length === 0 ? {} : { unconfirmedNames }),
    ...(participant.federation.config.size.hasRecoverQuorum(pausing) && { hasPause: true }),
    ...(hasUnmatchedIn(responses, participant.federation.config.size) && { hasUnmatched: true }),
    ...(voidedBy !== undefined && { voidedBy }),
    ...awaitedIn(responses, participant.federation),
    ...disputeIn(responses.values(), participant.federation.config.size),
    joins: queried.joins,
    guardians: summarizeOutcomes(outcomes),
    culprits: culpritsOf(outcomes),
  };
}

/** The most common status. An end counts only if enough guardians report one, so that a single one cannot make her give up. */
function statusIn(responses: QueriedClaim['responses'], size: FederationSize): ClaimStatus | undefined {
  const reports = [...responses].map(([index, { status }]) => ({ index, value: status }));
  const hasEnded = reports.filter(({ value }) => isClosedStatus(value)).length >= believedCount(size);
  return groupByAgreement(reports, String).find(({ value }) => isClosedStatus(value) === hasEnded)?.value;
}

function statusByVotes({ approvals, rejecters, size }: ReturnType<typeof tallyVotes>): ClaimStatus {
  if (size.hasClosingRejections(rejecters)) return 'rejected';
  return size.hasApprovalQuorum(approvals.keys()) ? 'approved' : 'open';
}

/** Keeps the first of a guardian's equal decisions, such as one per epoch. */
function decisionsIn(votes: readonly Vote[]): GuardianDecision[] {
  const oldestFirst = [...votes].sort(({ statement: a }, { statement: b }) => a.body.issuedAt - b.body.issuedAt);
  const found = new Map<string, GuardianDecision>();
  for (const { guardian, decision, statement } of oldestFirst) {
    const { issuedAt: decidedAt, reason = null } = statement.body;
    const key = `${decision}/${String(guardian)}`;
    if (!found.has(key)) found.set(key, { guardian, decision, decidedAt, reason });
  }
  return [...found.values()];
}

/** Counts votes as nodes do: per config, and a decision reached in an earlier config is final. */
function tallyVotes(
  { federation: { membership }, claimId }: ClaimParticipant,
  { votes, vouches, responses }: QueriedClaim,
): Tally & { readonly size: FederationSize } {
  const ballots = ballotsOf(
    votes.map((vote) => ({ vote })),
    vouches.map((vouch) => ({ vouch })),
    membership,
    membership.size.highestWithRecoverQuorum([...responses.values()].flatMap(({ forgottenAt }) => forgottenAt ?? [])),
  ).map((ballot) => ({ ...tallyBallot(ballot, claimId), size: ballot.config.size }));
  const decided = ballots.find(
    ({ approvals, rejecters, size }) =>
      size.hasApprovalQuorum(approvals.keys()) || size.hasClosingRejections(rejecters),
  );
  const [first, ...later] = ballots as [(typeof ballots)[number], ...typeof ballots];
  return decided ?? later.at(-1) ?? first;
}
