/** Dropping a sentence is a loosening (docs/protocol/by-name.md#dropping-a-sentence). Times are milliseconds since 1970. */
import { isLockedByName, isWordless } from '../../statements/wordless-paths.js';
import { LIMITS } from '../../limits.js';
import { pathEntries } from '../../statements/fields.js';
import { addSeconds } from '../../times.js';
import type { Opening } from '../owner/fresh-start.js';
import type { ItemState } from '../owner/owner-state.js';
import type { ClaimRecord, VersionRecord } from '../owner/records.js';
import type { VersionState } from '../owner/versions.js';
import { claimedPath, claimRules } from '../votes/claim-rules.js';

/** A renewal that dropped the words of an earlier version, too recently for one claim. */
export interface PendingDrop {
  /** The last version with words. */
  readonly earlier: VersionState;
  readonly droppedAt: number;
  /** Claims that open from this time need no words. */
  readonly endsAt: number;
}

type Claim = Pick<ClaimRecord, 'kind' | 'openedAt'>;

/** Whether a version needs a sentence or a phrase on any path. */
export const hasWords = ({ paths }: Pick<VersionRecord, 'paths'>): boolean =>
  pathEntries(paths).some(([, { unlock }]) => !isWordless(unlock));

/**
 * A version without a sentence stays closed to every claim that opened before the delay of a loosening was over (promise 1).
 * A thief could otherwise renew her backup under his own number, and would not need her words.
 */
export function findPendingDrop(item: ItemState, version: VersionState, { kind, openedAt }: Claim): PendingDrop | null {
  const on = claimedPath(kind, version.paths);
  if (on === null || !isLockedByName(version)) return null;
  const isDoubted = ({ isVoid, isSuspect }: VersionState): boolean => isVoid || isSuspect;
  // A sentence that a thief has added, or that guardians have lost, was never her condition.
  const history = item.versions
    .filter((each) => each.backupVersion <= version.backupVersion && item.record.dropped?.has(each.manifestId) !== true)
    .filter((each) => isDoubted(version) || !isDoubted(each))
    .toSorted((a, b) => a.backupVersion - b.backupVersion);
  const at = history.findLastIndex(hasWords);
  const [earlier, first] = [history[at], history[at + 1]];
  // Her heirs may have needed no words before either.
  if (earlier === undefined || first === undefined || earlier.paths[on]?.unlock === 'quorum') return null;
  const seconds = claimRules(kind).isForHeirs ? LIMITS.looserInheritanceSeconds : LIMITS.ownerChangeSeconds;
  const endsAt = addSeconds(first.committedAt, seconds);
  return openedAt < endsAt ? { earlier, droppedAt: first.committedAt, endsAt } : null;
}

/**
 * Meanwhile such a claim can open the version with words, so that she is never left with neither (promise 6). It needs the
 * matches too, since she may have renewed it because someone knows those words. A claim that had opened anything before gets
 * nothing more (promise 4).
 *
 * @param openings - those of the claim, and of the claims that it continues
 */
export function findKeepingDrop(
  item: ItemState,
  version: VersionState,
  claim: Claim,
  openings: readonly Opening[],
): PendingDrop | null {
  // A report alone must not bring back the words that a later version replaced. That takes the claim's own permission.
  const hasNewerWords = (each: VersionState): boolean =>
    each.backupVersion > version.backupVersion &&
    hasWords(each) &&
    !each.isVoid &&
    item.record.dropped?.has(each.manifestId) !== true;
  if (version.isCurrent || item.versions.some(hasNewerWords)) return null;
  const drops = item.versions.flatMap((each) => (each.isCurrent ? (findPendingDrop(item, each, claim) ?? []) : []));
  const isKept = ({ earlier, droppedAt }: PendingDrop): boolean =>
    earlier === version && openings.every(({ at }) => at >= droppedAt);
  return drops.find(isKept) ?? null;
}
