/** Finds the items through which a device sees the claims on the name of a new version. */
import type { LookupId } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredBackup, StoredEnrolment } from '../../core/index.js';
import { identityCheckOf } from '../changes/contents.js';
import { isSamePerson } from '../life-events/same-person.js';

/**
 * The item that a version replaces, and the others under its name. A spouse's are left out, or a widow who shares the device
 * could save nothing during her own claim. An item whose name is unknown counts only for a new backup.
 *
 * @param lookupId - null for a stored version, which does not keep it
 */
export function itemsUnderNameOf(
  { backups }: DeviceState,
  version: Pick<StoredEnrolment, 'federationId' | 'backupId' | 'identity'>,
  lookupId: LookupId | null,
  now: number,
): StoredBackup[] {
  const items = backups.filter(({ federationId }) => federationId === version.federationId);
  const isNew = items.every(({ backupId }) => backupId !== version.backupId);
  return items.filter(({ backupId, contents, identity }) => {
    if (backupId === version.backupId) return true;
    if (lookupId !== null && contents !== undefined) return contents.identity === identityCheckOf(backupId, lookupId);
    return identity && version.identity ? isSamePerson(identity, version.identity, now) : isNew;
  });
}
