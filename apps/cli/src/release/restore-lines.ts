import type { ClaimedWill, ClaimStatusReport, RestoreItem } from '@wardkeep/client/internal';
import { earliest } from '@wardkeep/protocol/internal';
import { describeDispute } from '../claims/dispute.view.js';
import { UNAVAILABLE_ADVICE } from '../command/advice.js';
import { formatTime } from '../terminal/time.js';

/** The backups that may be opened without being named. A new text is likelier to be for one that is not restored. */
export const openable = ({ items = [] }: ClaimStatusReport) =>
  ['ready', 'restored']
    .flatMap((wanted) => items.filter(({ status }) => status === wanted))
    .filter(({ isFinished, isOfOtherKey, deletedAt }) => !isOfOtherKey && !isFinished && deletedAt === undefined);

function backupStep({ status, backupId, releasableAt, dispute }: RestoreItem, isDateUnknown: boolean): string {
  if (dispute !== undefined) return `${describeDispute(dispute)}.`;
  const how = `run: wardkeep claim recover --backup=${backupId} --out FILE`;
  if (status === 'vetoed') return 'vetoed. If it is yours, ask your guardians for an override.';
  if (status === 'locked') return 'no guesses are left. Ask your guardians.';
  if (status === 'expired') return 'it needs a new claim.';
  if (status !== 'waiting') return how;
  if (releasableAt === null) return `after more approvals, ${how}`;
  return `${isDateUnknown ? 'after its wait' : `from ${formatTime(releasableAt)}`}, ${how}`;
}

function deletionNote(deletedAt: number | undefined, isVoid: boolean): string {
  if (deletedAt === undefined) return '';
  const doubt = isVoid ? ', when someone else may have had your Wardkeep key' : '';
  return `DELETED ${formatTime(deletedAt)}${doubt}. If you meant that, leave it. Restoring it cancels the deletion, also for heirs; `;
}

function willStep(
  { backupId, status, readyAt, approvalsNeeded, voidDeletedAt, dispute }: ClaimedWill,
  isDateUnknown: boolean,
): string {
  if (dispute !== undefined) return `${describeDispute(dispute)}.`;
  const how = `wardkeep claim status${voidDeletedAt === undefined ? '' : ` --restore-will=${backupId}`}`;
  const until = readyAt === null || isDateUnknown ? '' : ` until ${formatTime(readyAt)}`;
  const steps: Record<ClaimedWill['status'], string> = {
    'taken-over':
      'this device now owns it, unopened. If you have not renewed it since, do so before you loosen its conditions or add an heir.',
    ready: `its wait is over. To take it over, run: ${how}`,
    waiting: `waiting${until}. Keep this state folder, and within 30 days after that run: ${how}`,
    'needs-approvals': `it needs ${String(approvalsNeeded)} approvals. Meet more guardians.`,
    'needs-backup': 'its wait starts once you have restored a backup from the same device.',
    'needs-meeting':
      'if it is yours, ask your guardians to meet you again and match it. It then waits at least 90 days.',
    unsupported: 'it cannot be taken over until every guardian has upgraded. Ask them to.',
    vetoed: 'its owner key stopped the take-over. If that was not you, ask your guardians for an override.',
    deleted: 'deleted. If that was not you, ask your guardians for an override now.',
    expired: 'it needs a new claim.',
  };
  return status === 'taken-over' ? steps[status] : `${deletionNote(voidDeletedAt, true)}${steps[status]}`;
}

export const unavailableLines = (backups: ClaimStatusReport['unavailable'] = []): string[] =>
  backups.map(
    ({ backupId, reason }) => `Backup ${backupId} cannot be opened (${reason}). ${UNAVAILABLE_ADVICE[reason]}`,
  );

/** Says how many items are restored, the way to each of the others, and whether the lost device is locked out. */
export function restoreLines({
  items = [],
  wills = [],
  progress,
  awaitedGuardians,
}: Pick<ClaimStatusReport, 'items' | 'wills' | 'progress' | 'awaitedGuardians'>): string[] {
  const isDateUnknown = awaitedGuardians !== undefined;
  const willLines = wills.map(
    (will) => `Will ${will.backupId} of ${formatTime(will.committedAt)}: ${willStep(will, isDateUnknown)}`,
  );
  const isPlain = items.length < 2 && items[0]?.deletedAt === undefined;
  if (progress === undefined || (progress.restored === 0 && isPlain)) return willLines;
  const backupLine = (item: RestoreItem): string => {
    const note = item.isOfOtherKey ? ' (made with another Wardkeep key)' : '';
    const deleted = deletionNote(item.deletedAt, item.isDeletionVoid === true);
    return `Backup ${item.backupId} of ${formatTime(item.committedAt)}${note}: ${deleted}${backupStep(item, isDateUnknown)}`;
  };
  const wanted = items.filter((item) => item.status === 'ready' && item.deletedAt === undefined);
  const deadline = earliest(...wanted.map(({ expiresAt }) => expiresAt));
  const others = progress.others?.length ?? 0;
  const question = `Items from other devices: ${String(others)}. Are these yours too? Leave any that you do not recognise: a namesake may have made them.`;
  return [
    `${String(progress.restored)} of ${String(Math.max(1, progress.total + others))} restored.`,
    ...(others > 0 ? [question] : []),
    ...items.filter(({ status }) => status !== 'restored').map(backupLine),
    ...(deadline === null ? [] : [`Open what is left by ${formatTime(deadline)}, or you need a new claim.`]),
    ...willLines,
    progress.isLockedOut
      ? 'The lost device is locked out of everything under this name.'
      : 'Unless guardians have blocked it as stolen, the lost device can still change or delete any backup or will of yours that is not restored.',
  ];
}
