/** What guardians recorded about a lost phone, in the claims that took a backup over. Times are milliseconds since 1970. */
import { earliest, isReached } from '../../times.js';
import { keyChangesOf } from '../owner/key-chain.js';
import type { ItemMatch, ItemRecord, OwnerAct } from '../owner/records.js';

/**
 * The matches of the claims that took a backup from a key, or from one of its successors. A claim says nothing against the key that
 * it installed, and one that took nothing over may have been a stranger's.
 */
export function matchesAgainst(item: ItemRecord, ownerKey: string): ItemMatch[] {
  if (item.matches === undefined || item.matches.length === 0) return [];
  const changes = keyChangesOf(item).filter(({ backupId }) => backupId === item.backupId);
  const first = changes.findIndex(({ from }) => from === ownerKey);
  const since = first < 0 ? [] : changes.slice(first).filter(({ to }) => to !== ownerKey);
  return item.matches.filter((match) => since.some(({ claimId }) => claimId === match.claimId));
}

/** From when an owner key was out of her hands; null if no loss is recorded. The earliest date counts, as it does within a claim. */
export const findRecordedLoss = (item: ItemRecord, ownerKey: string): number | null =>
  earliest(...matchesAgainst(item, ownerKey).map(({ lostAt }) => lostAt));

/** Whether a key signed a policy, commit or deletion of this backup after its recorded loss. */
export const isAfterRecordedLoss = (
  item: ItemRecord,
  { by, receivedAt }: Pick<OwnerAct, 'by' | 'receivedAt'>,
): boolean => isReached(findRecordedLoss(item, by), receivedAt);
