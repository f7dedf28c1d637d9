/** Which renewals a guardian offers to drop, because a restore lost them (docs/protocol/backups.md). */
import type { Holdings } from '../backups/succession.js';
import { deletionsOf } from '../decision/owner/deletions.js';
import { replacingCommits } from '../decision/owner/lost-renewals.js';
import type { ItemRecord } from '../decision/owner/records.js';
import type { SealedConfig } from '../membership/config.js';
import { parseGuardianIndex } from '../membership/federation-size.js';
import { findShortage } from './replication-tally.js';

/**
 * Lists the renewals that hide the newest version of which t guardians hold shares. All of them must be lost (promise 6), and
 * their conditions known (promise 1). A guardian that does not respond may hold any of them.
 *
 * @param restoredAt - when any guardian was last restored, in milliseconds since 1970
 * @returns their manifest ids; empty if there is nothing to drop
 */
export function lostRenewalsOf(
  item: ItemRecord,
  holdings: Holdings,
  { size, guardians }: SealedConfig,
  restoredAt: number,
): string[] {
  const unknown = guardians.map(({ index }) => parseGuardianIndex(index)).filter((index) => !holdings.has(index));
  const shortageOf = ({ manifestId }: { readonly manifestId: string }) => {
    const holders = [...holdings].flatMap(([index, { intact }]) => (intact.includes(manifestId) ? [index] : []));
    return findShortage(size, { holders, retiredBy: [] }, unknown);
  };
  const held = item.versions
    .toSorted((a, b) => b.backupVersion - a.backupVersion)
    .find((each) => shortageOf(each) === null);
  if (held === undefined) return [];
  const later = replacingCommits(item).filter(({ backupVersion }) => backupVersion > held.backupVersion);
  const dropped = new Map([
    ...(item.dropped ?? []),
    ...later.map(({ manifestId }) => [manifestId, restoredAt] as const),
  ]);
  // Nothing is gained if the version would come back deleted.
  if (deletionsOf({ ...item, dropped }, held).length > 0) return [];
  const mayDrop = later.every(
    (commit) =>
      commit.stagedBy <= restoredAt &&
      shortageOf(commit) === 'lost' &&
      item.policies.some(({ id }) => id === commit.policyId),
  );
  return mayDrop ? [...new Set(later.map(({ manifestId }) => manifestId))] : [];
}
