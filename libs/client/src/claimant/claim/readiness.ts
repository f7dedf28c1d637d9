/** Combines the guardians' answers on whether they would release a version now (docs/protocol/claims.md). */
import type { FederationSize, GuardianIndex } from '@wardkeep/protocol/internal';
import type { ReportedBackup, VerifiedClaimResponse } from './claim-response.js';

/**
 * `releasable`: enough guardians would release it now. `released`: the same, and this claim has opened it before.
 * `expired`: the claim has ended for it. `unknown`: it depends on guardians who did not respond, or cannot act at present.
 */
export type VersionStatus = 'waiting' | 'releasable' | 'released' | 'vetoed' | 'expired' | 'unknown';

export const opensNow = ({ status }: { readonly status: VersionStatus }): boolean =>
  status === 'releasable' || status === 'released';

/** So many guardians either include an honest one, or are enough to block every release themselves. */
export const believedCount = (size: FederationSize): number => Math.min(size.recoverThreshold, size.rejectionsToClose);

type View = Pick<ReportedBackup, 'status' | 'refusal' | 'hasDamagedParts' | 'lacksPayload'>;
type Response = Pick<VerifiedClaimResponse, 'hasRecordGap' | 'isListed' | 'heirs' | 'hasUnmatched'>;
type Answer = 'serves' | 'waits' | 'vetoed' | 'expired' | 'lacks' | 'unknown';

/** Any other refusal is a condition that is not met yet. */
const ANSWERS = new Map<string, Answer>([
  ['CLAIM_VETOED', 'vetoed'],
  ['CLAIM_EXPIRED', 'expired'],
  ['CLAIM_WITHDRAWN', 'expired'],
  ['CLAIM_REJECTED', 'expired'],
  ['PARTS_NOT_HELD', 'lacks'],
  ['NOT_ACTING', 'unknown'],
  ['FEDERATION_FROZEN', 'unknown'],
]);

function answerOf(view: View | undefined, { hasRecordGap, isListed, heirs, hasUnmatched }: Response): Answer {
  // Heirs are shown a version only once its own wait is over. A guardian that lacks a match may yet get it.
  if (view === undefined) return isListed === true && heirs === undefined && hasUnmatched !== true ? 'lacks' : 'waits';
  if (view.status === 'vetoed') return 'vetoed';
  if (view.refusal === undefined) return view.status === 'waiting' ? 'waits' : 'serves';
  const answer = ANSWERS.get(view.refusal) ?? 'waits';
  // A restored guardian acts again once the waits have restarted.
  return answer === 'unknown' && hasRecordGap === true ? 'waits' : answer;
}

/**
 * A release takes the tickets of q guardians, the intact parts of t, and one payload. A guardian that is silent may have all
 * three, so its silence never makes a version `damaged`.
 *
 * @param views - of the guardians that list the version
 * @param responses - of all that responded
 */
export function readinessOf(
  views: ReadonlyMap<GuardianIndex, View>,
  responses: ReadonlyMap<GuardianIndex, Response>,
  size: FederationSize,
): VersionStatus | 'damaged' {
  const answers = [...responses].map(([index, response]) => {
    const view = views.get(index);
    return { answer: answerOf(view, response), ...view };
  });
  const giving = (wanted: Answer) => answers.filter(({ answer }) => answer === wanted);
  const stopped = (['vetoed', 'expired'] as const).find((each) => giving(each).length >= believedCount(size));
  if (stopped !== undefined) return stopped;

  const serving = giving('serves');
  const withParts = serving.filter(({ hasDamagedParts }) => hasDamagedParts !== true).length;
  const withPayload = serving.filter(({ lacksPayload }) => lacksPayload !== true).length;
  if (serving.length >= size.approvalThreshold && withParts >= size.recoverThreshold && withPayload > 0)
    return serving.some(({ status }) => status === 'released') ? 'released' : 'releasable';

  const undecided = size.guardians - serving.length - giving('lacks').length;
  if (withParts + undecided < size.recoverThreshold || withPayload + undecided === 0) return 'damaged';
  const silent = size.guardians - answers.length + giving('unknown').length;
  return silent > 0 && giving('waits').length < believedCount(size) ? 'unknown' : 'waiting';
}
