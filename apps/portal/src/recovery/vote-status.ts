import { type ClaimSummary, isOffline } from '@wardkeep/client/internal';

/** `open` and `offline` mean that the vote is still wanted; `undecided`, that the claim no longer needs it. */
export type VoteStatus = 'approved' | 'rejected' | 'offline' | 'open' | 'undecided';

export function voteStatus(
  index: number,
  report: Pick<ClaimSummary, 'status' | 'approvals' | 'rejections' | 'guardians'>,
): VoteStatus {
  if (report.approvals.some((each) => each === index)) return 'approved';
  if (report.rejections.some((each) => each === index)) return 'rejected';
  if (report.status !== 'open') return 'undecided';
  return report.guardians.some((each) => each.index === index && isOffline(each)) ? 'offline' : 'open';
}
