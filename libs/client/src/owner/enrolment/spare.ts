/** New backups that have no spare until an absent guardian gets its parcel (docs/protocol/backups.md). */
import { parseEnvelopeOf, type Membership } from '@wardkeep/protocol/internal';
import { hasFeature } from '../../federation/has-feature.js';
import type { ClientContext, JoinedFederation, StoredBackup } from '../../core/index.js';

/** The fewest receipts that the guardians accept for version 1. Ask before signing: a commit cannot be taken back. */
export async function fewestReceipts(context: ClientContext, federation: JoinedFederation): Promise<number> {
  const { size } = federation.config;
  const fewest = size.receiptsFor(1);
  return fewest < size.minReceipts && (await hasFeature(context, federation, 'noSpare')) ? fewest : size.minReceipts;
}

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
