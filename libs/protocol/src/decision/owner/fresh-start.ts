/** The effect of a release on the versions that the owner commits afterwards. Times are milliseconds since 1970. */
import type { Membership } from '../../membership/membership.js';
import type { ItemState } from './owner-state.js';
import type { ReleaseRecord } from './records.js';
import type { VersionState } from './versions.js';

/** A version whose shares a claimant may have. */
export interface Opening {
  readonly claimId: string;
  readonly manifestId: string;
  readonly at: number;
  /** Whether this node, or t guardians of one config, released it. */
  readonly isReleased: boolean;
}

/**
 * A version counts as opened once this node has released it, or the claimant has signed a request for it (promise 4). Other
 * guardians' releases alone do not count, because a corrupt guardian could invent one to delay a claim (promise 7).
 */
export function openingsOf(records: readonly ReleaseRecord[], { chain }: Membership): Opening[] {
  const groups = new Map<string, [ReleaseRecord, ...ReleaseRecord[]]>();
  for (const record of records) {
    const key = `${record.claimId}/${record.manifestId}`;
    groups.set(key, [record, ...(groups.get(key) ?? [])]);
  }
  return [...groups.values()].flatMap((group) => {
    const guardians = group.flatMap(({ by }) => (typeof by === 'string' ? [] : [by]));
    if (guardians.length === group.length) return [];
    const isReleased =
      group.some(({ by }) => by === 'self') ||
      chain.some(({ config: { id, size } }) =>
        size.hasRecoverQuorum(guardians.filter(({ configId }) => configId === id).map(({ index }) => index)),
      );
    const [{ claimId, manifestId }] = group;
    return [{ claimId, manifestId, at: Math.min(...group.map(({ notBefore }) => notBefore)), isReleased }];
  });
}

/** The number of one of an item's versions, held or not; undefined for another item's. */
export const versionNumberOf = ({ record }: ItemState, { manifestId }: Opening): number | undefined =>
  [...record.commits, ...record.versions].find((each) => each.manifestId === manifestId)?.backupVersion;

/** Whether this node, or t guardians, released any version of an item. */
export const isItemReleased = (item: ItemState, records: readonly ReleaseRecord[], membership: Membership): boolean =>
  openingsOf(records, membership).some((each) => each.isReleased && versionNumberOf(item, each) !== undefined);

/** Whether a version was committed after an opening, of whichever item, which is a fresh start (promise 4). */
export function isCommittedAfter(version: VersionState, item: ItemState, opening: Opening): boolean {
  const openedNumber = versionNumberOf(item, opening);
  const isLaterInTime = version.committedAt > opening.at;
  if (openedNumber === undefined) return isLaterInTime;
  // Within one item the version numbers decide, because times can tie.
  if (version.backupVersion <= openedNumber) return false;
  // After an override, a claim can open an older version while the thief's newer one already exists.
  return !version.isVoid || isLaterInTime;
}
