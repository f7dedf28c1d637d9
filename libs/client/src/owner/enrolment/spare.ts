/** New backups that have no spare until an absent guardian gets its parcel (docs/protocol/backups.md). */
import { parseEnvelopeOf, type Membership } from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../../core/index.js';

/** Whether a backup was committed without a spare, and the device has seen neither a further receipt nor a reshare of it. */
export function lacksSpare(
  { backupVersion, receipts, epochPart }: Pick<StoredBackup, 'backupVersion' | 'receipts' | 'epochPart'>,
  membership: Membership,
): boolean {
  const [first] = receipts;
  if (backupVersion > 1 || first === undefined) return false;
  const config = membership.findEpoch(parseEnvelopeOf(first.receipt, 'receipt').body.epoch);
  // The epoch part of a reshare names another config, and exists only if enough guardians for a spare were prepared.
  return config !== null && receipts.length < config.size.minReceipts && epochPart.includes(config.id);
}
