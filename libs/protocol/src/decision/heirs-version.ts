/** Applies the rules of inheritance to one version of an owner's item. Times are milliseconds since 1970. */
import type { Membership } from '../membership/membership.js';
import { memoryOf } from '../membership/memory.js';
import { earliest, latest } from '../times.js';
import { ballotsFor, findMatchedAt } from './by-name/backup-match.js';
import { heirsTermsOn, strictest, type HeirsTerms } from './conditions/heirs-terms.js';
import { earlierClaim } from './heirs/earlier-claim.js';
import { heirsBackupState } from './heirs/heirs-state.js';
import { bounceInForce, effectiveHolds } from './heirs/waiting.js';
import { deadlineOf, defaultsSince, findJoinedAt } from './owner/federation-history.js';
import { extendedUntil } from './theft/overrides.js';
import type { ClaimRecord, HeirsRecord, ItemRecord } from './owner/records.js';
import type { BackupState } from './status/backup-state.js';
import { isClosedByRejections } from './status/claim-state.js';
import type { EarlierClaim } from './status/heirs-progress.js';
import { overrideFor, pauseOn, type Target, type Viewpoint } from './target.js';

/** The conditions for the heirs of a claim; null if the owner excludes heirs from the only path (promise 1). */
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

/** Gathers the owner's conditions, vetoes and signs of life for `heirsBackupState`; null if heirs are excluded. */
export function heirsVersionState(
  target: Target,
  claim: ClaimRecord,
  viewpoint: Viewpoint,
): { readonly state: BackupState; readonly terms: HeirsTerms } | null {
  const { item, version, released, waitsFrom } = target;
  const { claimId, openedAt, heirs } = claim;
  const { membership, self, now } = viewpoint;
  const { backupId } = item.record;
  const asked = termsForHeirs(target, openedAt, membership);
  if (asked === null || heirs === undefined) return null;
  const former = target.uncorrected && termsForHeirs({ ...target, version: target.uncorrected }, openedAt, membership);
  const { waitingSeconds, notBefore, silenceSeconds } = strictest(asked, former ?? asked);
  const terms = { ...asked, waitingSeconds, notBefore, silenceSeconds };
  const joinedAt = findJoinedAt(membership, self);
  const extended = extendedUntil(item.record);
  const extension = extended !== null && { extendedUntil: extended };
  const state = heirsBackupState({
    claimId,
    backupId,
    ballots: ballotsFor(target, claim),
    openedAt,
    terms,
    released,
    self,
    now,
    matches: heirs.matches,
    matchedAt: heirs.matchedAt,
    laterChecks: heirs.laterChecks,
    namedAt: latest(heirs.namedAt?.get(version.manifestId), findMatchedAt(target, claim)) ?? undefined,
    certified: heirs.certified.filter(({ body }) => body.backupId === backupId),
    bouncedAt: bounceInForce(heirs.bouncedAt.get(backupId) ?? null, version.policies, openedAt),
    signedBefore: item.lastTrustedSign(openedAt),
    signedLast: item.signsOfLife().at(-1) ?? findUnattendedStart(item.record),
    pause: pauseOn(item, claim),
    holds: effectiveHolds(heirs.holds),
    earlier: heirs.continues === null ? null : inheritedFrom(heirs.continues, target, viewpoint),
    decidedBy: latest(deadlineOf(claim, membership, viewpoint.now), extended),
    memory: memoryOf(membership),
    vetoed: item.filterEffective(claim.vetoes).length > 0,
    overriddenAt: overrideFor(item, claim),
    ...warningOf(heirs, backupId),
    ...(waitsFrom !== null && { waitsFrom }),
    ...(joinedAt !== null && { joinedAt }),
    ...extension,
  });
  return { state: { ...state, ...extension }, terms };
}

/** If she has never signed anything herself, the silence that she requires runs from the wallet's first backup. */
const findUnattendedStart = ({ commits }: ItemRecord): number | null =>
  earliest(...commits.filter(({ isUnattended }) => isUnattended === true).map(({ receivedAt }) => receivedAt));

function warningOf({ warnedAt }: HeirsRecord, backupId: string) {
  const toldAt = warnedAt.get(backupId);
  return toldAt === undefined ? { isOwnerTold: false } : { isOwnerTold: true, toldAt };
}

/** Progress carries over from a continued claim only for items that both cover (promise 2). */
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
    decidedBy: latest(deadlineOf(claim, viewpoint.membership, viewpoint.now), found.state.extendedUntil),
    isSamePerson,
    holds: effectiveHolds(heirs.holds),
  });
  // Even if a new policy ends the bounce for the later claim, the earlier claim's mail did not arrive.
  const hasBounced = bounceInForce(heirs.bouncedAt.get(backupId) ?? null, version.policies, claim.openedAt) !== null;
  return progress !== null && hasBounced ? { ...progress, isOwnerTold: false } : progress;
}
