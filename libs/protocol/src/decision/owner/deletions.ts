/** Which of the owner's deletions count for a version. Times are milliseconds since 1970. */
import { earliest } from '../../times.js';
import { deletionCovers } from './backup-history.js';
import {
  commitOf,
  isVoid,
  type CommitAct,
  type ItemRecord,
  type OwnerAct,
  type SeenItem,
  type TakeOverAct,
  type VersionRecord,
} from './records.js';

/** Whether a deletion is about this version, and not only about earlier ones. */
export function isCoveredBy(
  item: ItemRecord,
  version: VersionRecord,
  deletion: Pick<OwnerAct, 'issuedAt' | 'receivedAt'>,
): boolean {
  const { committedAt } = version;
  return deletionCovers(deletion, commitOf(item, version) ?? { deletableFrom: committedAt }, committedAt);
}

/**
 * The renewals with which a key undid its own deletion, and which guardians have since dropped. The deletion must not return
 * with the older version (promise 6). Signed times decide, because a restored node receives the two in any order.
 */
const lostUndoingsOf = ({ commits, dropped }: ItemRecord, { by, issuedAt }: OwnerAct): CommitAct[] =>
  commits.filter(
    (each) =>
      dropped?.has(each.manifestId) === true &&
      each.by === by &&
      issuedAt < Math.min(each.deletableFrom, each.receivedAt),
  );

/** Only the owner key in force deletes, so a take-over cancels the lost device's deletions (promise 6). */
export const deletionsOf = (item: ItemRecord, version: VersionRecord): OwnerAct[] =>
  item.deletions.filter(
    (each) => each.by === item.ownerKey && isCoveredBy(item, version, each) && lostUndoingsOf(item, each).length === 0,
  );

/**
 * The take-over of a later version says nothing about this one. A thief could otherwise renew an item that she had deleted,
 * and an override would then bring her deleted version back for heirs (promise 8).
 */
function outlastsTakeOvers(item: ItemRecord, version: VersionRecord, { receivedAt }: OwnerAct): boolean {
  const isLater = ({ manifestId }: TakeOverAct): boolean =>
    item.commits.some((each) => each.manifestId === manifestId && each.backupVersion > version.backupVersion);
  const since = item.takeOvers.filter((each) => each.receivedAt >= receivedAt);
  return since.length > 0 && since.every(isLater);
}

/** A version counts as deleted from the first deletion that no override has voided (promises 6 and 8). */
export function deletionTimesOf(item: SeenItem, version: VersionRecord, now: number) {
  const stands = ({ by, notBefore }: OwnerAct): boolean => !isVoid(item, by, notBefore, now);
  const all = item.deletions
    .filter((each) => isCoveredBy(item, version, each) && !lostUndoingsOf(item, each).some(stands))
    .filter((each) => each.by === item.ownerKey || outlastsTakeOvers(item, version, each));
  const standing = all.filter(stands);
  const firstOf = (deletions: readonly OwnerAct[]) => earliest(...deletions.map((each) => acceptedAt(each, version)));
  return { deletedAt: firstOf(standing), voidDeletedAt: standing.length === 0 ? firstOf(all) : null };
}

/** The arrival time of a deletion from before this node joined is unknown, so the earliest possible time counts. */
function acceptedAt({ issuedAt, receivedAt }: OwnerAct, { source }: VersionRecord): number {
  const wasCopied = 'copiedAt' in source && receivedAt <= source.copiedAt;
  return wasCopied ? earliest(issuedAt, receivedAt) : receivedAt;
}
