/** Items that a renewal has moved away from the claimed name. Times are milliseconds since 1970. */
import { earliest, isReached, latest } from '../times.js';
import { takeOversOf } from './owner/key-chain.js';
import { replacingCommits } from './owner/lost-renewals.js';
import type { ItemState } from './owner/owner-state.js';
import type { ClaimRecord } from './owner/records.js';
import type { VersionState } from './owner/versions.js';

interface Renaming {
  /** The item's last version under the claimed name. */
  readonly version: VersionState;
  /** When the item last left that name. */
  readonly at: number;
}

/**
 * An item is renamed if a retained version has the claimed name, but no current version has. The claimant is told, because
 * a thief may have renamed it (promises 6 and 10). She learns nothing of the new name, and opens no version that has it.
 */
export function findRenaming({ record, versions }: ItemState, { covers, damaged }: ClaimRecord): Renaming | null {
  const hasName = ({ manifestId }: Pick<VersionState, 'manifestId'>): boolean =>
    covers.has(manifestId) || damaged?.includes(manifestId) === true;
  const current = versions.filter(({ isCurrent }) => isCurrent);
  if (current.length === 0 || current.some(hasName)) return null;
  const [version] = versions.filter(hasName).sort((a, b) => b.backupVersion - a.backupVersion);
  if (version === undefined) return null;
  const later = replacingCommits(record).filter(({ backupVersion }) => backupVersion > version.backupVersion);
  // Recovering a version brings the item back under its name, from where a second thief can move it again (promise 7).
  const returnedAt = latest(
    ...takeOversOf(record)
      .filter(hasName)
      .map(({ notBefore }) => notBefore),
  );
  const again = later.filter(({ notBefore }) => isReached(returnedAt, notBefore));
  const moves = again.length > 0 ? again : later;
  const at = earliest(...moves.flatMap(({ committedAt, receivedAt }) => [committedAt, receivedAt]));
  return at === null ? null : { version, at };
}

/**
 * An override reaches a renamed item only if it would void the renaming. Otherwise the owner moved the item herself, and a
 * claim on her former name has no say over it (promise 1).
 *
 * @param since - absent for an override without a date, which voids everything
 */
export const isBeyondOverride = (
  { renamedAt }: { readonly renamedAt: number | null },
  since: number | undefined,
): boolean => renamedAt !== null && since !== undefined && renamedAt <= since;
