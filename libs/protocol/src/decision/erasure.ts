/** When a version may be erased (docs/protocol/owner.md). Times are milliseconds since 1970. */
import { mayLackStatements, type Memory } from '../membership/memory.js';
import { earliest, isReached, latest } from '../times.js';
import type { DerivedClaim } from './derive-claim.js';
import { deletionsOf } from './owner/deletions.js';
import { replacingCommits } from './owner/lost-renewals.js';
import type { ClaimRecord, ItemRecord, VersionRecord } from './owner/records.js';
import { retirementDueAt } from './owner/version-rules.js';
import { restartNoticeEnd } from './status/restarts.js';

/**
 * What keeps a closed version although guardians have signed:
 * - `claim`: a claim on one of the item's names is open;
 * - `dispute`: the item is disputed, or a key that was reported stolen holds it;
 * - `restore`: this node's records may be incomplete;
 * - `evidence`: later guardians need the version to know of a report, or of who took the item over;
 * - `copies`: fewer than t guardians, or t counted copies, hold the version that replaced it.
 */
export const ERASURE_OBSTACLES = ['claim', 'dispute', 'restore', 'evidence', 'copies'] as const;
export type ErasureObstacle = (typeof ERASURE_OBSTACLES)[number];

/**
 * When the retention of a replaced or deleted version ends; null for any other. Only the owner key in force counts,
 * because a former one may have been stolen (promise 6).
 */
export function erasureDueAt(item: ItemRecord, version: VersionRecord): number | null {
  const replacing = laterCommits(item, version).filter(({ by }) => by === item.ownerKey);
  const endedAt = earliest(...[...replacing, ...deletionsOf(item, version)].map(({ receivedAt }) => receivedAt));
  return endedAt === null ? null : retirementDueAt(endedAt);
}

/**
 * After a fire no node erases anything, and every retention begins again when all waits restart (promise 11). The fire may have taken the
 * claim that kept a version, or the renewal that undid its deletion.
 *
 * @param version - absent for other data, which is kept for a week
 */
export function isKeptAfterRestore(memory: Memory, now: number, version?: VersionRecord): boolean {
  const waitsRestartedAt = latest(...memory.restarts);
  if (mayLackStatements(memory)) return true;
  if (waitsRestartedAt === null) return false;
  return !isReached(latest(restartNoticeEnd(waitsRestartedAt), version && retirementDueAt(waitsRestartedAt)), now);
}

/**
 * A replaced version is erased only once t guardians hold a later one, unless the owner has deleted the item (promise 6).
 *
 * @returns the manifest ids of the later versions; empty once her deletion has run out
 */
export function neededSuccessors(item: ItemRecord, version: VersionRecord, now: number): string[] {
  const isOver = deletionsOf(item, version).some(({ receivedAt }) => retirementDueAt(receivedAt) <= now);
  return isOver ? [] : laterCommits(item, version).map(({ manifestId }) => manifestId);
}

const laterCommits = (item: ItemRecord, version: VersionRecord) =>
  replacingCommits(item).filter(({ backupVersion }) => backupVersion > version.backupVersion);

/**
 * Whatever keeps one of these versions also keeps the given one. A thief can file her item under his own name and recover it.
 * Later guardians can tell that the new key is his only from the name of the version that he opened, so that version must
 * stay as long as hers does (promise 7).
 */
export function keptTogether({ versions, takeOvers }: ItemRecord, version: VersionRecord): VersionRecord[] {
  const wasOpened = takeOvers.some(({ manifestId }) => manifestId === version.manifestId);
  return [version, ...versions.filter(({ backupVersion }) => wasOpened && backupVersion < version.backupVersion)];
}

/**
 * Whether a claim on its owner keeps an item's versions. A vetoed one does, because guardians may override the key.
 * Anybody can report a death, so heirs need a guardian's approval (promises 6 and 8).
 *
 * @param now - a time that a quorum agreed with, which may be earlier than that of `state`
 */
export function isKeptByClaim(
  { kind, votes }: Pick<ClaimRecord, 'kind' | 'votes'>,
  state: DerivedClaim['state'],
  now: number,
): boolean {
  if (state.expiresAt <= now) return false;
  // Once a guardian has met the claimant, a claim that ends early leaves her its remaining time to open another.
  const isMet = votes.some(({ vote }) => vote.decision === 'approve');
  if (kind === 'recovery') return isMet || !(state.isWithdrawn || state.status === 'rejected');
  if (state.status === 'rejected') return false;
  const rejecters = votes.filter(({ vote }) => vote.decision === 'reject').map(({ vote }) => vote.by.index);
  return votes.some(({ vote }) => !rejecters.includes(vote.by.index));
}
