/** What guardians recorded about a lost phone, in the claims that took a backup over. Times are milliseconds since 1970. */
import type { FederationSize } from '../../membership/federation-size.js';
import { earliest, isReached } from '../../times.js';
import { keyChangesOf } from '../owner/key-chain.js';
import type { ItemMatch, ItemRecord, OwnerAct } from '../owner/records.js';

/**
 * The matches of the claims that took a backup from a key, or from one of its successors. A claim says nothing against the key that
 * it installed, and one that took nothing over may have been a stranger's. A thief can make one under his own name.
 */
export function matchesAgainst(item: ItemRecord, ownerKey: string): ItemMatch[] {
  if (item.matches === undefined || item.matches.length === 0) return [];
  const changes = keyChangesOf(item).filter(({ backupId }) => backupId === item.backupId);
  const first = changes.findIndex(({ from }) => from === ownerKey);
  const since = first < 0 ? [] : changes.slice(first).filter(({ to }) => to !== ownerKey);
  const isElsewhere = (claimId: string): boolean =>
    item.takeOvers.some((each) => each.claimId === claimId && item.otherNames?.has(each.manifestId) === true);
  return item.matches.filter(({ claimId }) => since.some((each) => each.claimId === claimId) && !isElsewhere(claimId));
}

/** From when an owner key was out of her hands; null if no loss is recorded. The earliest date counts, as it does within a claim. */
export const findRecordedLoss = (item: ItemRecord, ownerKey: string): number | null =>
  earliest(...matchesAgainst(item, ownerKey).map(({ lostAt }) => lostAt));

/** The earliest date that t guardians of one claim reach. One of them is honest, so she gave that date herself. */
export function findAgreedLoss(item: ItemRecord, ownerKey: string, size: FederationSize): number | null {
  const matches = matchesAgainst(item, ownerKey);
  const isAgreed = ({ claimId, lostAt }: ItemMatch): boolean => {
    const agreeing = matches.filter(
      (each) => each.claimId === claimId && lostAt !== null && isReached(each.lostAt, lostAt),
    );
    return new Set(agreeing.map(({ by }) => by.index)).size >= size.recoverThreshold;
  };
  return earliest(...matches.filter(isAgreed).map(({ lostAt }) => lostAt));
}

/** Whether a key signed a policy, commit or deletion of this backup after its recorded loss. */
export const isAfterRecordedLoss = (
  item: ItemRecord,
  { by, receivedAt }: Pick<OwnerAct, 'by' | 'receivedAt'>,
): boolean => isReached(findRecordedLoss(item, by), receivedAt);
