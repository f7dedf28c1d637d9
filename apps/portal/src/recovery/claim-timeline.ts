import type { ClaimStatusReport, GuardianDecision } from '@wardkeep/client/internal';
import type { ClaimOverview } from '@wardkeep/client/browser';
import { isClosedStatus } from '@wardkeep/protocol/internal';
import { waitEndsAt } from './claim-stage.js';

/** `at` is null if this device does not know the time. */
export type ClaimStep =
  | { readonly kind: 'decision'; readonly at: number; readonly decision: GuardianDecision }
  | {
      readonly kind:
        | 'sent'
        | 'enough'
        | 'delay'
        | 'wrong'
        | 'right'
        | 'vetoed'
        | 'disputed'
        | 'rejected'
        | 'withdrawn'
        | 'expired';
      readonly at: number | null;
    };

/** When the quorum of approvals was reached, by the guardians' clocks; null before that. */
function quorumReachedAt({
  approvals,
  approvalsNeeded,
  decisions,
}: Pick<ClaimStatusReport, 'approvals' | 'approvalsNeeded' | 'decisions'>): number | null {
  const times = decisions
    .filter(({ decision, guardian }) => decision === 'approve' && approvals.includes(guardian))
    .map(({ decidedAt }) => decidedAt);
  return times.sort((a, b) => a - b)[approvalsNeeded - 1] ?? null;
}

/** The final step, if any. Guardians report no time for a veto or a withdrawal. */
function endOf({ status, decisions, expiresAt, dispute }: ClaimStatusReport): ClaimStep[] {
  if (status === 'vetoed' && dispute !== undefined) return [{ kind: 'disputed', at: null }];
  if (status === 'expired') return [{ kind: status, at: expiresAt }];
  if (status === 'vetoed' || status === 'withdrawn') return [{ kind: status, at: null }];
  if (status !== 'rejected') return [];
  const last = decisions.findLast(({ decision }) => decision === 'reject');
  return [{ kind: status, at: last?.decidedAt ?? null }];
}

/** Steps without a time sort last. */
const placeInTime = ({ at }: ClaimStep): number => at ?? Number.MAX_SAFE_INTEGER;

export function claimTimeline(
  claim: Pick<ClaimOverview, 'openedAt' | 'guesses'>,
  report: ClaimStatusReport,
): ClaimStep[] {
  const enough = quorumReachedAt(report);
  const waitEnd = enough === null ? null : waitEndsAt(report);
  // A claim that was cut short may never have reached the end of its waiting period.
  const isCutShort = report.status === 'expired' ? (waitEnd ?? 0) > report.expiresAt : isClosedStatus(report.status);
  const delay = isCutShort ? null : waitEnd;
  const steps: ClaimStep[] = [
    { kind: 'sent', at: claim.openedAt },
    ...report.decisions.map((decision) => ({ kind: 'decision' as const, at: decision.decidedAt, decision })),
    ...(enough === null ? [] : [{ kind: 'enough' as const, at: enough }]),
    ...(delay === null ? [] : [{ kind: 'delay' as const, at: delay }]),
    ...claim.guesses.flatMap(({ status, at = null }): ClaimStep[] =>
      status === 'ticketing' ? [] : [{ kind: status, at }],
    ),
    ...endOf(report),
  ];
  return steps.sort((a, b) => placeInTime(a) - placeInTime(b));
}
