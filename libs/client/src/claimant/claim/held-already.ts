/** Finds the items that a recovery lists although this device has them already. */
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredBackup, StoredClaim } from '../../core/index.js';
import { isDoubtAnswered, isDoubted } from '../../owner/doubted.js';
import { isRenewed } from '../recovery/is-renewed.js';
import type { ClaimedWill } from '../wills/will-status.js';
import { isRecovery } from './erased-secrets.js';
import type { AgreedBackup } from './query-claim.js';
import { makerOf, preferOwn } from './restore-progress.js';

/** The listed versions that need no restoring. */
export const heldAlready = (
  state: DeviceState,
  claim: StoredClaim,
  listed: readonly AgreedBackup[],
): AgreedBackup[] => [...new Set([...restoredEarlier(state, claim, listed), ...madeBesideSweep(state, claim, listed)])];

/**
 * The backups that this device has made itself, if the claim is for a sweep. A second claim finds her new seed's backup by the
 * same number, and guardians doubt that too. Opening it would have her sweep and close the wallet that she uses.
 */
function madeBesideSweep({ backups }: DeviceState, claim: StoredClaim, listed: readonly AgreedBackup[]) {
  const isTaken = ({ backupId }: StoredBackup): boolean => claim.takeOvers.some((each) => each.backupId === backupId);
  if (!backups.some((each) => isDoubted(each) && (isTaken(each) || !isDoubtAnswered(each)))) return [];
  const own = backups.filter((each) => !isDoubted(each) && !isTaken(each) && isRenewed(each));
  return listed.filter(({ manifest }) => own.some((each) => each.manifest === manifest.text));
}

/**
 * The backups that this device holds under a key from an earlier recovery. None if it also holds a key that this claim
 * replaces, because the lost device is then a copy of this one and may have all its keys.
 */
function restoredEarlier(
  { owners, backups, claims }: DeviceState,
  claim: StoredClaim,
  listed: readonly AgreedBackup[],
) {
  const replaced = new Set(preferOwn(claim, listed).map(makerOf));
  if (owners.some(({ key }) => replaced.has(key))) return [];
  const since = Math.min(...claims.filter(isRecovery).map(({ openedAt }) => openedAt));
  const keys = new Set(
    owners.filter(({ createdAt }) => createdAt !== null && createdAt >= since).map(({ key }) => key),
  );
  const isHeld = (version: AgreedBackup): boolean =>
    backups.some(
      ({ manifest, ownerKey }) =>
        manifest === version.manifest.text && ownerKey === makerOf(version) && keys.has(ownerKey),
    );
  return listed.filter(isHeld);
}

/**
 * Marks the wills that an earlier recovery moved to this device together with a backup. Guardians do not report a will's
 * key, but `needs-backup` says that it made a listed backup. With any other status, someone else may hold the will by now.
 *
 * @param earlier - from {@link heldAlready}
 */
export function withEarlierWills(
  state: DeviceState,
  earlier: readonly AgreedBackup[],
  wills: readonly ClaimedWill[],
): ClaimedWill[] {
  const keys = new Set(earlier.map(makerOf));
  const held = state.backups.filter(({ ownerKey }) => keys.has(ownerKey));
  const versions = new Set<string>(held.map(({ manifest }) => parseEnvelopeOf(manifest, 'manifest').id));
  return wills.map((will) =>
    will.status === 'needs-backup' && versions.has(will.manifestId) ? { ...will, status: 'taken-over' } : will,
  );
}
