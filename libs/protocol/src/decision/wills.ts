/** When a recovery may take over a will (docs/protocol/recovery.md). Times are milliseconds since 1970. */
import { LIMITS } from '../limits.js';
import type { Membership } from '../membership/membership.js';
import type { PathHeader } from '../statements/backups.js';
import { addSeconds, compareTimes, earliest, isReached, latest } from '../times.js';
import type { HeirsTerms } from './conditions/heirs-terms.js';
import { termsForHeirs } from './heirs-version.js';
import { approvalsForHeirs } from './heirs/heirs-certificate.js';
import { takeOversOf } from './owner/key-chain.js';
import { extendedUntil } from './theft/overrides.js';
import { summaryOf, type ItemState, type OwnerState, type VersionSummary } from './owner/owner-state.js';
import type { ClaimRecord, OwnerAct, TakeOverAct } from './owner/records.js';
import { type VersionState, isOpenedBeforeFallback } from './owner/versions.js';
import { restartedState } from './recovery-version.js';
import { findRenaming } from './renaming.js';
import type { BackupFacts, BackupState } from './status/backup-state.js';
import { afterPause } from './status/claim-pause.js';
import { keysInstalledBy, overrideFor, pauseOn, type Viewpoint } from './target.js';
import { findUnblockedAt, isDoubted, stopsOfVersion } from './theft/dispute.js';
import type { Ballot, KnownVote } from './votes/vote.js';
import { willLinkOf, type WillLink } from './will-link.js';

/** A will under a recovery. The status `releasable` means that its wait is over, and `released` that it is taken over. */
export interface ClaimedWill extends VersionSummary, Pick<WillLink, 'hasBackup' | 'matchedBy'> {
  readonly state: BackupState;
  /** The evidence that it is the claimant's: a backup that the claim took over, or at least one guardian's match. */
  readonly link: WillLink['kind'];
  /** The owner keys that have vetoed the claim, renamed the will, or renewed it since it was linked or reported. */
  readonly vetoedBy: readonly string[];
  /** As in `ClaimedVersion`. */
  readonly isDisputed: boolean;
  /** When this node accepted the first standing veto, renewal or deletion; null without one. */
  readonly objectedAt: number | null;
  readonly overriddenAt: number | null;
  /** The end of the wait, or later if this node's warning was late. */
  readonly readyAt: number | null;
  /** The owner key that this claim installed, or null. */
  readonly takenBy: string | null;
  /** When a renewal moved it from the claimed name to another, or null. */
  readonly renamedAt: number | null;
}

/** The path of a version that only heirs can open. */
export const willPathOf = ({ paths }: Pick<VersionState, 'paths'>): PathHeader | undefined =>
  paths.recovery === undefined ? paths.inheritance : undefined;

interface Will extends Pick<ClaimedWill, 'renamedAt'> {
  readonly item: ItemState;
  readonly version: VersionState;
  readonly terms: HeirsTerms;
  /** This claim's take-over of the will. */
  readonly taken: TakeOverAct | undefined;
}

/** Derives an owner's wills under a recovery, through which she regains control of them (promise 8). */
export function willsUnder(claim: ClaimRecord, owner: OwnerState, viewpoint: Viewpoint): ClaimedWill[] {
  if (claim.kind !== 'recovery') return [];
  return owner.items.flatMap((item) => {
    const will = findWill(item, owner, claim, viewpoint.membership);
    return will === null ? [] : [deriveClaimedWill(will, willLinkOf(item, owner, claim), claim, viewpoint)];
  });
}

/** A thief who renewed her will under his own words must not keep it that way (promise 8). Newest first. */
function versionsToTakeOver({ versions }: ItemState, { covers }: ClaimRecord): VersionState[] {
  const current = versions.filter(({ isCurrent, manifestId }) => isCurrent && covers.has(manifestId));
  const wills = current.filter((each) => willPathOf(each) !== undefined);
  return (wills.some(({ isVoid }) => !isVoid) ? wills : current).sort((a, b) => b.backupVersion - a.backupVersion);
}

/** An item is a will to take over if it is under the claimed name, and none of its current versions can be recovered. */
function findWill(item: ItemState, owner: OwnerState, claim: ClaimRecord, membership: Membership): Will | null {
  const current = versionsToTakeOver(item, claim);
  const taken = takeOversOf(item.record).find(({ claimId }) => claimId === claim.claimId);
  const renaming = taken === undefined ? findRenaming(item, claim) : null;
  const version =
    item.versions.find(({ manifestId }) => manifestId === taken?.manifestId) ?? current[0] ?? renaming?.version;
  if (version === undefined || !claim.covers.has(version.manifestId)) return null;
  const path = willPathOf(version);
  if (path === undefined) return null;
  if (taken === undefined && isOpenedBeforeFallback(claim, version)) return null;
  // The claimant enrolled this will herself, with her new key.
  if (taken?.isUnopened !== true && keysInstalledBy(claim, owner).has(item.record.ownerKey)) return null;
  // An override has restored a version that she can recover, and only she can say which is hers.
  if (taken === undefined && current.some(({ paths }) => paths.recovery !== undefined)) return null;
  // After an override, the conditions of a thief's version must not delay her (promise 7).
  const oldest = current.findLast((each) => willPathOf(each) !== undefined) ?? version;
  const terms = termsForHeirs({ version: oldest, on: 'inheritance', path }, claim.openedAt, membership);
  return terms === null ? null : { item, version, terms, taken, renamedAt: renaming?.at ?? null };
}

function deriveClaimedWill(
  will: Will,
  link: WillLink,
  record: ClaimRecord,
  { membership, now }: Viewpoint,
): ClaimedWill {
  const { item, version, taken, renamedAt } = will;
  const claim = { ...record, vetoes: [...record.vetoes, ...stopsOfVersion(item.record, version)] };
  const objections = objectionsToTakeOver(will, link, claim);
  const wait = takeOverWait(
    will,
    link,
    claim,
    { vetoed: objections.length > 0, pause: pauseOn(item, claim), now },
    membership,
  );
  return {
    // The claim outlasts a take-over, so that a device that missed the responses can still fetch the plan.
    state: taken === undefined ? wait : { ...wait, releasableAt: taken.receivedAt },
    takenBy: taken?.by ?? null,
    renamedAt,
    // A will that had left the name before the claim opened neither prolongs the claim nor alarms its holder.
    link: isReached(renamedAt, claim.openedAt) ? null : link.kind,
    hasBackup: link.hasBackup,
    matchedBy: wait.certificate === null && taken === undefined ? link.recentlyMatchedBy : link.matchedBy,
    vetoedBy: [...new Set(objections.map(({ by }) => by))].sort(),
    isDisputed: objections.length > 0 && objections.every((each) => isDoubted(item.record, each)),
    objectedAt: earliest(version.deletedAt, ...objections.map(({ receivedAt }) => receivedAt)),
    overriddenAt: overrideFor(item, claim),
    readyAt:
      wait.releasableAt === null
        ? null
        : latest(wait.releasableAt, afterPause(takeOverNoticeEnd(will, claim, now), wait.pause)),
    ...summaryOf(item, version),
  };
}

type Objection = Pick<OwnerAct, 'by' | 'notBefore' | 'receivedAt'>;

/** A veto stops a take-over (promise 3). So does a renaming, or a renewal after the link, which shows that its key is in use. */
function objectionsToTakeOver(
  { item, version, renamedAt }: Will,
  { linkedAt }: WillLink,
  claim: ClaimRecord,
): readonly Objection[] {
  const vetoes = item.filterEffective(claim.vetoes);
  const objectionAt = (at: number): Objection => ({ by: item.record.ownerKey, notBefore: at, receivedAt: at });
  if (renamedAt !== null) return [...vetoes, objectionAt(renamedAt)];
  const isRenewed = linkedAt !== null && version.committedAt > linkedAt && !version.isVoid;
  return isRenewed ? [...vetoes, objectionAt(version.committedAt)] : vetoes;
}

/**
 * A take-over needs the approvals that heirs would need, and their waiting period undoubled (promises 1 and 2). The period
 * runs from the proof by a backup, or from the guardians' matches, whichever wait ends first. Matches are weaker evidence,
 * so their wait lasts at least `matchedWillSeconds`. No wait starts before the will's present key held it.
 */
function takeOverWait(
  { item, terms, taken }: Will,
  { provenAt, matchedBallots }: WillLink,
  { claimId, ballots, openedAt }: ClaimRecord,
  facts: Pick<BackupFacts, 'vetoed' | 'pause' | 'now'>,
  membership: Membership,
): BackupState {
  const released = taken !== undefined;
  const heldSince = latest(item.enrolledAt, ...takeOversOf(item.record).map(({ receivedAt }) => receivedAt));
  const waitOn = (
    { config, votes }: Ballot<KnownVote>,
    waitsFrom: number | null,
    delaySeconds: number,
  ): BackupState => {
    const { needed, barred } = approvalsForHeirs(terms, config);
    const wait: BackupFacts = {
      claimId,
      released,
      ballots: [{ config, votes: released ? [] : votes.filter(({ vote }) => !barred.has(vote.by.index)) }],
      terms: { approvals: needed, delaySeconds },
      extendedUntil: extendedUntil(item.record),
      ...facts,
      ...(waitsFrom !== null && { waitsFrom }),
    };
    return restartedState(wait, findUnblockedAt(item.record), openedAt, membership);
  };
  const matchedSeconds = Math.max(LIMITS.matchedWillSeconds, terms.waitingSeconds);
  const afterMatches = matchedBallots.map((ballot) => waitOn(ballot, heldSince, matchedSeconds));
  const afterProof =
    provenAt === null ? [] : ballots.map((ballot) => waitOn(ballot, latest(provenAt, heldSince), terms.waitingSeconds));
  return [...afterMatches, ...afterProof].reduce((first, next) =>
    compareTimes(first.releasableAt, next.releasableAt) < 0 ? first : next,
  );
}

/** However late this node warns the owner of a take-over, she has a week to object, or her period if shorter (promise 2). */
function takeOverNoticeEnd({ item, terms }: Will, claim: ClaimRecord, now: number): number {
  const warnedAt = claim.wills?.warnedAt.get(item.record.backupId) ?? now;
  return addSeconds(warnedAt, Math.min(terms.waitingSeconds, LIMITS.lastNoticeSeconds));
}

/** Whether a will bears on the claim's status and expiry, and its owner is warned. Anyone can plant the others. */
export function isWillAtStake({ link, takenBy, deletedAt, renamedAt, overriddenAt }: ClaimedWill): boolean {
  if (takenBy !== null) return true;
  if (overriddenAt !== null) return link !== null || renamedAt !== null;
  return link !== null && deletedAt === null;
}
