/** Decides whether to tell an owner that guardians have blocked her device. */
import { isClosedStatus } from '@wardkeep/protocol/internal';
import type { BackupOverview, ClaimOverview, DeviceOverview } from '../device/views.js';
import type { CheckUpResult } from '../owner/health/result.js';
import { isSamePerson } from '../owner/life-events/same-person.js';

/** Whether a recovery has given this device a new key, and has yet to take over an item that the device held before. */
function awaitsTakeOver(backup: BackupOverview, claim: ClaimOverview): boolean {
  const isHalfway = claim.isPartlyRestored === true && !isClosedStatus(claim.status);
  if (!isHalfway || claim.federationId !== backup.federationId) return false;
  // A take-over removes the receipts, and a renewal is committed after the claim.
  const hasFormerKey = backup.holders.length > 0 && backup.committedAt < claim.openedAt;
  const isUnderItsName =
    backup.identity === undefined || isSamePerson(backup.identity, claim.sent?.identity, claim.openedAt);
  return hasFormerKey && isUnderItsName;
}

/**
 * True if one of the device's items has a reported key, unless the device is replacing that key. For example, a will from
 * a key file keeps the stolen key for weeks after her backups are restored. The unfinished recovery has its own notice.
 */
export function isBlocked(
  found: Pick<CheckUpResult, 'backups'>,
  { backups, claims }: Pick<DeviceOverview, 'backups' | 'claims'>,
): boolean {
  const awaited = backups.filter((backup) => claims.some((claim) => awaitsTakeOver(backup, claim)));
  return found.backups.some(
    ({ backupId, overriddenFrom }) =>
      overriddenFrom !== undefined && awaited.every((backup) => backup.backupId !== backupId),
  );
}
