/** Which of the owner's deletions count for a version. Times are milliseconds since 1970. */
import { LIMITS } from '../../limits.js';
import { addSeconds, earliest, latest } from '../../times.js';
import { deletionCovers } from './backup-history.js';
import { commitOf, isVoid, type ItemRecord, type OwnerAct, type VersionRecord } from './records.js';

/** Whether a deletion is about this version, and not only about earlier ones. */
export function isCoveredBy(
  item: ItemRecord,
  version: VersionRecord,
  deletion: Pick<OwnerAct, 'issuedAt' | 'receivedAt'>,
): boolean {
  const { committedAt } = version;
  return deletionCovers(deletion, commitOf(item, version) ?? { deletableFrom: committedAt }, committedAt);
}

/** Only the owner key in force deletes, so a take-over cancels the lost device's deletions (promise 6). */
export const deletionsOf = (item: ItemRecord, version: VersionRecord): OwnerAct[] =>
  item.deletions.filter((deletion) => deletion.by === item.ownerKey && isCoveredBy(item, version, deletion));

/** A version counts as deleted from the first deletion that no override has voided (promises 6 and 8). */
export function findDeletedAt(item: ItemRecord, version: VersionRecord, now: number): number | null {
  const standing = deletionsOf(item, version).filter(({ by, notBefore }) => !isVoid(item, by, notBefore, now));
  return earliest(...standing.map((deletion) => acceptedAt(deletion, version)));
}

/** The arrival time of a deletion from before this node joined is unknown, so the earliest possible time counts. */
function acceptedAt({ issuedAt, receivedAt }: OwnerAct, { source }: VersionRecord): number {
  const wasCopied = 'copiedAt' in source && receivedAt <= source.copiedAt;
  return wasCopied ? earliest(issuedAt, receivedAt) : receivedAt;
}

/** When a commit up to this version last undid a deletion that had already taken effect; null if none did. */
export function findRevivedAt({ commits, deletions }: ItemRecord, { backupVersion }: VersionRecord): number | null {
  const times = commits.filter((each) => each.backupVersion <= backupVersion).map(({ receivedAt }) => receivedAt);
  const revivals = deletions.map(({ receivedAt }) => {
    const renewedAt = earliest(...times.filter((at) => at > receivedAt));
    return renewedAt !== null && renewedAt >= addSeconds(receivedAt, LIMITS.looserInheritanceSeconds)
      ? renewedAt
      : null;
  });
  return latest(...revivals);
}
