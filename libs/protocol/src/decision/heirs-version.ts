/** Applies the rules of inheritance to one version of an owner's item. Times are milliseconds since 1970. */
import type { BackupState } from './status/backup-state.js';
import { isClosedByRejections } from './status/claim-state.js';
import type { EarlierClaim } from './status/heirs-progress.js';
import { earlierClaim, heirsBackupState } from './heirs/heirs-state.js';
import { heirsTermsOn, type HeirsTerms, strictest } from './conditions/heirs-terms.js';
import { bounceInForce, effectiveHolds } from './heirs/waiting.js';
import type { GuardianIndex } from '../membership/federation-size.js';
import type { Membership } from '../membership/membership.js';
import type { PathHeader } from '../statements/backups.js';
import type { Path } from '../statements/fields.js';
import { deadlineOf, defaultsSince, joinedAt } from './owner/federation-history.js';
import type { ItemState } from './owner/owner-state.js';
import type { ClaimRecord, HeirsRecord } from './owner/records.js';
import type { VersionState } from './owner/versions.js';

/** The guardian that derives the state, and the time. */
export interface Viewpoint {
  readonly membership: Membership;
  /** The index of the evaluating guardian; null for any other caller. */
  readonly self: GuardianIndex | null;
  readonly now: number;
}

/** A version and the path that a claim opens on it. */
export interface Target {
  readonly item: ItemState;
  readonly version: VersionState;
  readonly on: Path;
  readonly path: PathHeader;
  readonly released: boolean;
  /** The earliest start of its waiting period. */
  readonly waitsFrom: number;
}

/** The conditions for the heirs of a claim; null if the owner excludes heirs from the only path. */
export function termsForHeirs(
  { version, on, path }: Pick<Target, 'version' | 'on' | 'path'>,
  openedAt: number,
  membership: Membership,
): HeirsTerms | null {
  const rules = { membership: defaultsSince(membership, openedAt), unlock: path.unlock };
  const terms = heirsTermsOn(on, version.policies, rules, openedAt);
  const kept = version.keptPolicies.map((policies) => heirsTermsOn(on, policies, rules, openedAt));
  return kept.reduce((all, each) => all && each && strictest(each, all), terms);
}

/** When the overrides that a claim needs for an item take effect: of the keys that vetoed, or else of the key in force. */
export function overrideFor(item: ItemState, { vetoes }: ClaimRecord): number | null {
  const { ownerKey, overrides } = item.record;
  const times = [...vetoes.map(({ by }) => by), ownerKey].flatMap((key) => overrides.get(key)?.effectiveAt ?? []);
  const isBlocked = item.standing(vetoes).some(({ by }) => !overrides.has(by));
  return isBlocked || times.length === 0 ? null : Math.max(...times);
}

export function heirsVersionState(
  target: Target,
  claim: ClaimRecord,
  viewpoint: Viewpoint,
): { readonly state: BackupState; readonly terms: HeirsTerms } | null {
  const { item, version, released, waitsFrom } = target;
  const { claimId, ballots, openedAt, heirs } = claim;
  const { membership, self, now } = viewpoint;
  const { backupId } = item.record;
  const terms = termsForHeirs(target, openedAt, membership);
  if (terms === null || heirs === undefined) return null;
  const signs = item.signsOfLife();
  const state = heirsBackupState({
    claimId,
    backupId,
    ballots,
    openedAt,
    terms,
    released,
    waitsFrom,
    self,
    now,
    matches: heirs.matches,
    matchedAt: heirs.matchedAt,
    laterChecks: heirs.laterChecks,
    namedAt: heirs.namedAt?.get(version.manifestId),
    certified: heirs.certified.filter(({ body }) => body.backupId === backupId),
    joinedAt: joinedAt(membership, self),
    bouncedAt: bounceInForce(heirs.bouncedAt.get(backupId) ?? null, version.policies, openedAt),
    signedBefore: signs.findLast((at) => at <= openedAt) ?? null,
    signedLast: signs.at(-1) ?? null,
    holds: effectiveHolds(heirs.holds),
    earlier: heirs.continues === null ? null : inheritedFrom(heirs.continues, target, viewpoint),
    decidedBy: deadlineOf(claim, membership),
    vetoed: item.standing(claim.vetoes).length > 0,
    overriddenAt: overrideFor(item, claim),
    ...warningOf(heirs, backupId),
  });
  return { state, terms };
}

function warningOf({ warnedAt }: HeirsRecord, backupId: string) {
  const toldAt = warnedAt.get(backupId);
  return toldAt === undefined ? { isOwnerTold: false } : { isOwnerTold: true, toldAt };
}

/** Progress carries over from a continued claim only for items that both cover. */
function inheritedFrom(
  { claim, isSamePerson }: NonNullable<HeirsRecord['continues']>,
  target: Target,
  viewpoint: Viewpoint,
): EarlierClaim | null {
  const { item, version } = target;
  const { backupId } = item.record;
  const { heirs, covers } = claim;
  if (heirs === undefined || !item.versions.some(({ manifestId }) => covers.has(manifestId))) return null;
  const found = heirsVersionState({ ...target, released: false }, claim, viewpoint);
  if (found === null) return null;
  const progress = earlierClaim(found.state, {
    ...warningOf(heirs, backupId),
    isRejected: isClosedByRejections(claim.ballots, claim.claimId),
    decidedBy: deadlineOf(claim, viewpoint.membership),
    isSamePerson,
    holds: effectiveHolds(heirs.holds),
  });
  // Even if a new policy ends the bounce for the later claim, the earlier claim's mail did not arrive.
  const hasBounced = bounceInForce(heirs.bouncedAt.get(backupId) ?? null, version.policies, claim.openedAt) !== null;
  return progress !== null && hasBounced ? { ...progress, isOwnerTold: false } : progress;
}
