/** Picks the version that a recovery opens, or throws the reason why there is none. */
import { isClosedStatus } from '@wardkeep/protocol/internal';
import { ClaimClosedError, InputError, NotApprovedError, quorumError, SeveralVersionsError } from '../../core/index.js';
import { buildStatusReport } from '../claim-status.js';
import type { OpenedClaim } from '../claim/claim-session.js';
import { heirsIn } from '../claim/heirs-status.js';
import type { AgreedBackup, QueriedClaim } from '../claim/query-claim.js';
import { preferOwn } from '../claim/restore-progress.js';
import { describeVersion, preferFitting, selectBackup, withoutExpired } from '../claim/select-backup.js';
import { unavailableError } from '../claim/unavailable.js';

/** @param hasWords - whether the caller has given a text */
export function chooseBackup(
  claim: OpenedClaim,
  queried: QueriedClaim,
  wanted: string | undefined,
  hasWords: boolean,
): AgreedBackup {
  const { responses, outcomes } = queried;
  const backups =
    wanted === undefined
      ? preferFitting(
          claim.stored,
          withoutExpired(preferOwn(claim.stored, queried.backups), heirsIn(responses, claim.federation.config)),
          hasWords,
        )
      : queried.backups;
  const selected = selectBackup(backups, wanted);
  if (selected.length > 1) throw new SeveralVersionsError(selected.map((version) => describeVersion(version, backups)));
  const [chosen] = selected;
  if (chosen !== undefined) return chosen;
  // With fewer than q responses, the missing guardians may know of approvals and backups.
  const { size } = claim.federation.config;
  if (!size.hasApprovalQuorum(responses.keys())) throw quorumError('query-claim', size.approvalThreshold, outcomes);
  const report = buildStatusReport(claim, queried);
  const {
    status,
    delayEndsAt,
    approvalsNeeded,
    approvals: approvers,
    heirs,
    unavailable = [],
    awaitedGuardians,
    hasUnmatched,
  } = report;
  if (isClosedStatus(status)) throw new ClaimClosedError(status, status === 'vetoed' ? report.dispute : undefined);
  const hasOthers = hasUnmatched === true || backups.length > 0 || (heirs ?? []).length > 0;
  const lost = unavailable.find(({ backupId }) => backupId === wanted) ?? (hasOthers ? undefined : unavailable[0]);
  if (lost !== undefined) throw unavailableError(lost.reason);
  const approvals = approvers.length;
  const isOver = backups.length > 0 || (heirs === null && report.isListed);
  const awaited = awaitedGuardians && { awaitedGuardians };
  const standing = {
    approvals,
    approvalsNeeded,
    delayEndsAt,
    ...(heirs === null ? {} : { heirs }),
    ...awaited,
    ...(hasUnmatched && { hasUnmatched }),
  };
  const blocked = heirs?.find(({ backupId }) => backupId === wanted);
  if (blocked !== undefined) throw new NotApprovedError({ ...standing, heirs: [blocked] });
  if (approvals < approvalsNeeded || !isOver || hasUnmatched) throw new NotApprovedError(standing);
  throw new InputError('BACKUP_NOT_FOUND', 'there is no such backup under the claimed identity');
}
