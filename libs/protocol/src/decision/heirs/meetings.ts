/**
 * A recovery shows that its claimant was alive whenever a guardian met her. Once q guardians have, no earlier claim of her death
 * opens anything (promise 5): their nodes reject it. Times are milliseconds since 1970.
 */
import type { FederationSize, GuardianIndex } from '../../membership/federation-size.js';
import { earliest, latest } from '../../times.js';
import type { ClaimRecord } from '../owner/records.js';
import { tallyBallot } from '../votes/vote.js';

/** A guardian's approval, will-match or override in a recovery. Each needs a meeting with the claimant. */
export interface Meeting {
  readonly guardian: number;
  readonly issuedAt: number;
  readonly knownAt: number;
}

/** When the approvers of a recovery met its claimant. */
export interface SeenAlive {
  /** Each approver's last meeting. */
  readonly lastBy: ReadonlyMap<number, number>;
  /** The latest time for which a quorum vouches. One corrupt guardian cannot move it by signing again after her death. */
  readonly byQuorum: number;
}

const metAt = ({ issuedAt, knownAt }: Omit<Meeting, 'guardian'>): number => earliest(issuedAt, knownAt);

/**
 * @param later - the recovery's will-matches and overrides
 * @returns null unless q guardians of one config approve the recovery
 */
export function findSeenAlive(
  { claimId, ballots }: Pick<ClaimRecord, 'claimId' | 'ballots'>,
  later: readonly Meeting[],
): SeenAlive | null {
  const lastBy = new Map<number, number>();
  const quorumTimes = ballots.flatMap((ballot) => {
    const { size } = ballot.config;
    const { approvals } = tallyBallot(ballot, claimId);
    const approvers = ballot.votes
      .filter(({ vote }) => approvals.get(vote.guardian) === vote)
      .map(({ vote: { guardian, statement }, knownAt }) => {
        const first = metAt({ issuedAt: statement.body.issuedAt, knownAt });
        const last = latest(first, ...later.filter((each) => each.guardian === guardian).map(metAt));
        return { guardian, first, last };
      });
    for (const { guardian, last } of approvers) lastBy.set(guardian, last);
    return [
      size.quorumReachedAt(approvers.map(({ first }) => first)),
      size.highestWithApprovalQuorum(approvers.map(({ last }) => last)),
    ];
  });
  const byQuorum = latest(...quorumTimes);
  return byQuorum === null ? null : { lastBy, byQuorum };
}

/** One guardian's view of an inheritance claim on the name of a recovery's claimant. */
interface DeathClaim {
  readonly openedAt: number;
  readonly self: GuardianIndex;
  readonly size: FederationSize;
  /** The guardians who have recorded that the recovery's claimant is not the deceased. */
  readonly otherPersonBy: readonly GuardianIndex[];
}

/**
 * A guardian rejects a claim that opened before it met her, or before a quorum did. It believes that she is another person if
 * it found so itself. Otherwise that takes t guardians, so that a corrupt one cannot keep a false claim alive.
 */
export function isRefuted({ openedAt, self, size, otherPersonBy }: DeathClaim, seen: SeenAlive): boolean {
  if (otherPersonBy.includes(self)) return false;
  const aliveAt = latest(seen.lastBy.get(self), size.hasRecoverQuorum(otherPersonBy) ? null : seen.byQuorum);
  return aliveAt !== null && openedAt < aliveAt;
}

export const lastMeetingAt = ({ lastBy, byQuorum }: SeenAlive): number => latest(byQuorum, ...lastBy.values());

/** A calendar day ends, in the last time zone, this long after it begins in UTC. */
export const DAY_ENDS_AFTER_MS = 36 * 3_600_000;

/** Whether a date of death was over everywhere when a guardian met her. `date` is an ISO 8601 calendar date. */
export const isDeathBeforeMeeting = (date: string, seen: SeenAlive): boolean =>
  Date.parse(date) + DAY_ENDS_AFTER_MS <= lastMeetingAt(seen);
