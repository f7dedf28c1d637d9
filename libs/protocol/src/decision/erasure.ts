/** When a version may be erased (docs/protocol/owner.md). Times are milliseconds since 1970. */
import { retirementDueAt } from './owner/version-rules.js';
import { LIMITS } from '../limits.js';
import type { DerivedClaim } from './derive-claim.js';
import type { ItemState } from './owner/owner-state.js';
import type { ClaimRecord, ItemRecord, VersionRecord } from './owner/records.js';
import { deletionsOf } from './owner/versions.js';

/**
 * When the retention of a replaced or deleted version ends; null for any other. Only the owner key in force counts,
 * because a former one may have been stolen.
 */
export function erasureDueAt(item: ItemRecord, version: VersionRecord): number | null {
  const replacing = laterCommits(item, version).filter(({ by }) => by === item.ownerKey);
  const endedAt = Math.min(...[...replacing, ...deletionsOf(item, version)].map(({ receivedAt }) => receivedAt));
  if (endedAt === Infinity) return null;
  // A damaged manifest may have a path for heirs.
  const isDamaged = Object.keys(version.paths).length === 0;
  return isDamaged ? endedAt + LIMITS.withdrawnSeconds * 1000 : retirementDueAt(endedAt, version);
}

/** Manifest ids of the later versions, of which t guardians must hold one. Empty once the owner's deletion has run out. */
export function neededSuccessors(item: ItemRecord, version: VersionRecord, now: number): string[] {
  const isDeleted = (each: VersionRecord): boolean =>
    deletionsOf(item, each).some(({ receivedAt }) => receivedAt + LIMITS.ownerChangeSeconds * 1000 <= now);
  const later = item.versions.filter((each) => each.backupVersion > version.backupVersion && isDeleted(each));
  const isOver = isDeleted(version) && later.every((each) => (erasureDueAt(item, each) ?? Infinity) <= now);
  return isOver ? [] : laterCommits(item, version).map(({ manifestId }) => manifestId);
}

const laterCommits = ({ commits }: ItemRecord, version: VersionRecord) =>
  commits.filter(({ backupVersion }) => backupVersion > version.backupVersion);

/** Whether an override of its owner key keeps an item's versions. One for heirs does so during its delay too. */
export function isKeptByOverride({ overrides, ownerKey }: ItemRecord, kind: ClaimRecord['kind'], now: number): boolean {
  const override = overrides.get(ownerKey);
  return override !== undefined && (kind === 'inheritance' || override.effectiveAt <= now);
}

/**
 * Whether a claim on its owner keeps an item's versions. A vetoed recovery does, because guardians may override the key.
 * Anybody can report a death, so heirs need a guardian's approval and no veto.
 *
 * @param now - a time that a quorum agreed with, which may be earlier than that of `state`
 */
export function isKeptByClaim(
  item: ItemState,
  {
    kind,
    votes,
    vetoes,
    hasOverrides,
  }: Pick<ClaimRecord, 'kind' | 'votes' | 'vetoes'> & { readonly hasOverrides?: boolean },
  state: DerivedClaim['state'],
  now: number,
): boolean {
  // A withdrawal revokes overrides, and must not hand the thief his deletion before she can claim again.
  if ((state.isWithdrawn && hasOverrides !== true) || state.status === 'rejected' || state.expiresAt <= now)
    return false;
  if (kind === 'recovery') return true;
  const rejecters = votes.filter(({ vote }) => vote.decision === 'reject').map(({ vote }) => vote.by.index);
  return votes.some(({ vote }) => !rejecters.includes(vote.by.index)) && item.standing(vetoes).length === 0;
}
