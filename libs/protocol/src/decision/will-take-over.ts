/** Decides the take-over of a will, and what its new owner key may change. Times are milliseconds since 1970. */
import type { SealedConfig } from '../membership/config.js';
import type { InheritancePolicy } from '../statements/backups.js';
import type { AnyBody, Body } from '../statements/registry.js';
import { isReached } from '../times.js';
import { findCarriedPolicy, fitToGuardians } from './conditions/carried-policy.js';
import { looserForHeirs } from './conditions/heirs-terms.js';
import type { ItemRecord } from './owner/records.js';
import type { VersionState } from './owner/versions.js';
import { isLatePause } from './status/claim-pause.js';
import { hasExpiredFor, type ClaimState } from './status/claim-state.js';
import type { WillStatus } from './will-status.js';
import type { ClaimedWill } from './wills.js';

/** The statement types that replace an item's owner key. */
export const TAKE_OVER_TYPES = ['owner-key', 'will-owner-key'] as const;

export const isTakeOver = (body: AnyBody | null): body is Body<'owner-key'> | Body<'will-owner-key'> =>
  TAKE_OVER_TYPES.some((type) => type === body?.type);

const hasEnded = (claim: ClaimState, will: ClaimedWill, now: number): boolean =>
  claim.isWithdrawn ||
  claim.isRejected === true ||
  ['rejected', 'expired'].includes(claim.status) ||
  hasExpiredFor(claim, will.state, now);

/** A node accepts a claimant's take-over only if this is `ready` (promises 2, 3 and 8). */
export function willStatusOf(claim: ClaimState, will: ClaimedWill, now: number): WillStatus {
  if (will.takenBy !== null) return 'taken-over';
  if (will.deletedAt !== null) return 'deleted';
  if (hasEnded(claim, will, now)) return 'expired';
  if (will.vetoedBy.length > 0) return 'vetoed';
  if (will.readyAt !== null && claim.approvedAt !== null) return now < will.readyAt ? 'waiting' : 'ready';
  if (will.link === 'backup') return 'needs-approvals';
  return will.link === null && will.hasBackup ? 'needs-backup' : 'needs-meeting';
}

/**
 * Whether a node follows a take-over that a peer has accepted. The peer may not have known of an objection or pause made after
 * the wait, and guardians must agree on the owner. One made during the wait binds whatever a peer does (promise 3).
 */
export function followsWillTakeOver(claim: ClaimState, will: ClaimedWill, now: number): boolean {
  const { pause } = will.state;
  const releasableAt = isLatePause(pause) ? pause.waitEnd : will.state.releasableAt;
  if (releasableAt === null || claim.approvedAt === null || hasEnded(claim, will, now)) return false;
  return will.takenBy === null && releasableAt <= now && !isReached(will.objectedAt, releasableAt);
}

/** Lists the conditions that a policy would loosen in vain, because the version was taken over unopened. */
export function looserThanKept(
  asked: InheritancePolicy,
  { keptPolicies, paths }: VersionState,
  config: SealedConfig,
): readonly string[] {
  const kept = keptPolicies.flatMap((policies) => findCarriedPolicy(policies, paths)?.body.paths.inheritance ?? []);
  return [...new Set(kept.flatMap((each) => looserForHeirs(asked, fitToGuardians(each, [each], config))))];
}

/**
 * Whether a will's new owner may sign conditions although they are looser than the kept ones, which may be a thief's. Her first
 * policy may return to any that the will had, and later ones may keep that choice. The kept ones apply too until she renews.
 */
export function isChoosable(
  asked: InheritancePolicy,
  item: ItemRecord,
  version: VersionState,
  config: SealedConfig,
): boolean {
  const own = item.policies.findLast(({ by, isChange }) => isChange && by === item.ownerKey);
  return (own === undefined ? version.policies : [own])
    .flatMap(({ body }) => body.paths.inheritance ?? [])
    .map((each) => fitToGuardians(each, [each], config))
    .some(
      (each) =>
        looserForHeirs(asked, each).length === 0 && (own !== undefined || looserForHeirs(each, asked).length === 0),
    );
}
