/** Which of an owner's versions a claim may open, and from when it waits for each. Times are milliseconds since 1970. */
import { isWordless } from '../statements/wordless-paths.js';
import { LIMITS } from '../limits.js';
import type { Membership } from '../membership/membership.js';
import type { Path } from '../statements/fields.js';
import { earliest, latest } from '../times.js';
import { byNameOf, needsMatch, type ByName } from './by-name/backup-match.js';
import { findKeepingDrop, findPendingDrop } from './by-name/dropped-sentence.js';
import { hasLaterClaim } from './by-name/later-claim.js';
import type { HeirsTerms } from './conditions/heirs-terms.js';
import { heirsVersionState, termsForHeirs } from './heirs-version.js';
import { isCommittedAfter, versionNumberOf, type Opening } from './owner/fresh-start.js';
import { summaryOf, type ItemState, type OwnerState, type VersionSummary } from './owner/owner-state.js';
import type { ClaimRecord } from './owner/records.js';
import { isDeletionEffective } from './owner/version-rules.js';
import { type VersionState, isOpenedBeforeFallback } from './owner/versions.js';
import { recoveryVersionState } from './recovery-version.js';
import { findRenaming } from './renaming.js';
import { enoughApprovalsAt, type BackupState } from './status/backup-state.js';
import { keysInstalledBy, overrideFor, type Target, type Viewpoint } from './target.js';
import { findCorrection, findLastDay, withExclusionAsVeto, withLatePoliciesPending } from './theft/after-death.js';
import {
  findDisputeEnd,
  findUnblockedAt,
  isDoubted,
  stopsForHeirs,
  stopsOfVersion,
  withDisputePending,
  withoutCopies,
  withoutCoveredPolicies,
} from './theft/dispute.js';
import { claimedPath, claimRules, type ClaimKind } from './votes/claim-rules.js';

type Supersession = 'replaced' | 'after-release' | 'loosened' | 'later-claim';

/** One version under one claim. */
export interface ClaimedVersion extends VersionSummary, Pick<Target, 'on' | 'path'> {
  readonly state: BackupState;
  readonly committedAt: number;
  /** The conditions for heirs; null for a recovery. */
  readonly terms: HeirsTerms | null;
  /** Null unless guardians must match it to the claim. */
  readonly byName: ByName | null;
  /** `policies` without copies of covered ones, and with those from after the certified death marked as pending. Explain `terms` from these. */
  readonly markedPolicies: VersionState['policies'];
  /** The owner keys whose vetoes or disputed acts stop the claim, also after a release. */
  readonly vetoedBy: readonly string[];
  /** Whether it is stopped, and only by acts that may not be hers. Nobody must then be told that she has vetoed. */
  readonly isDisputed: boolean;
  /** When the overrides that this claim needs take effect, or null. */
  readonly overriddenAt: number | null;
  readonly isClaimable: boolean;
  /**
   * `after-release`: the owner committed it after a release to this claim, or to one that it continues. `loosened`: she
   * dropped its sentence too recently. `later-claim`: guardians have matched it to a later recovery.
   */
  readonly unclaimable: null | 'deleted' | Supersession;
  /** On both versions of such a loosening: the time from which a new claim needs no words. Otherwise null. */
  readonly claimAgainAt: number | null;
  /** On an item's last version under the claimed name: when a renewal moved the item to another name. Otherwise null. */
  readonly renamedAt: number | null;
  /** Whether it is current only because guardians dropped a renewal. To earlier claims it stays `replaced`. */
  readonly isOlder: boolean;
  /** The paths that a dropped renewal had removed. */
  readonly closedPaths: readonly Path[];
  /** Whether this node has the commit of the renewal that replaced it, but no current version. */
  readonly isHidden: boolean;
  /** Manifest ids of the item's other current versions, which share its guess limit. */
  readonly alongside: readonly string[];
  /** A guess limit for this claim that applies if it is below the manifest's, or null. Unlocks can raise it. */
  readonly guessCap: number | null;
}

/** A claim and those that it continues. */
export function lineageOf(claim: ClaimRecord): ClaimRecord[] {
  const earlier = claim.heirs?.continues?.claim;
  return earlier === undefined ? [claim] : [claim, ...lineageOf(earlier)];
}

/** Whether a claim has opened a version's item, or could still open it. */
export const isAtStake = ({ unclaimable, state }: ClaimedVersion): boolean =>
  unclaimable === null || unclaimable === 'deleted' || unclaimable === 'replaced' || state.status === 'released';

function findPath(kind: ClaimKind, { paths, fallback }: VersionState): Pick<Target, 'on' | 'path'> | null {
  const on = claimedPath(kind, paths);
  const path = on === null ? undefined : paths[on];
  return on === null || path === undefined || fallback?.closedPaths.includes(on) === true ? null : { on, path };
}

/** Whether a version has a path for a claim. Heirs use the recovery path if there is no other, unless the owner opted out. */
export function isOpenTo(
  { kind, openedAt }: Pick<ClaimRecord, 'kind' | 'openedAt'>,
  { item, version }: ItemVersion,
  membership: Membership,
): boolean {
  const found = findPath(kind, version);
  if (found === null) return false;
  const asked = { version: withoutCoveredPolicies(item.record, version), ...found };
  return !claimRules(kind).isForHeirs || termsForHeirs(asked, openedAt, membership) !== null;
}

/** A claim's past dealings with one owner. */
interface ClaimHistory {
  readonly claim: ClaimRecord;
  /** The openings by this claim, or by one that it continues. */
  readonly ownOpenings: readonly Opening[];
  /** The openings that are releases to this claim. */
  readonly releases: readonly Opening[];
  /** The owner keys that this claim's take-overs installed. */
  readonly installedKeys: ReadonlySet<string>;
  /** From `findLastDay`. */
  readonly lastDay: number | null;
}

type ItemVersion = Pick<Target, 'item' | 'version'>;

/** Derives each of an owner's versions that is under the claimed name and has a path for this kind of claim. */
export function versionsUnder(
  claim: ClaimRecord,
  owner: OwnerState,
  openings: readonly Opening[],
  viewpoint: Viewpoint,
): ClaimedVersion[] {
  const lineage = new Set(lineageOf(claim).map(({ claimId }) => claimId));
  const ownOpenings = openings.filter(({ claimId }) => lineage.has(claimId));
  const releases = openings.filter(({ claimId, isReleased }) => claimId === claim.claimId && isReleased);
  const lastDay = claim.heirs === undefined ? null : findLastDay(claim);
  const history = { claim, ownOpenings, releases, lastDay, installedKeys: keysInstalledBy(claim, owner) };
  return owner.items.flatMap((item) =>
    item.versions
      .filter(({ manifestId }) => claim.covers.has(manifestId))
      .flatMap((version) => deriveClaimedVersion({ item, version }, history, viewpoint) ?? []),
  );
}

function deriveClaimedVersion(
  subject: ItemVersion,
  history: ClaimHistory,
  viewpoint: Viewpoint,
): ClaimedVersion | null {
  const { item, version } = subject;
  const found = findPath(history.claim.kind, version);
  if (found === null) return null;
  const { on, path } = found;
  const kept = findKeepingDrop(item, version, history.claim, history.ownOpenings);
  const supersession = findSupersession(subject, history, kept !== null, viewpoint);
  const released = supersession === null ? isReleasedTo(history, version) : isAnyVersionReleasedTo(history, item);
  const unblockedAt = released || supersession !== null ? null : findUnblockedAt(item.record);
  const correction = supersession === null ? findCorrection(item.record, history.claim) : null;
  const waitsFrom = latest(earliestWaitStart(subject, history), unblockedAt, correction?.at);
  const uncorrected = correction && withBindingPolicies(subject, { ...history, lastDay: correction.formerDay });
  const bound = {
    item,
    version: withBindingPolicies(subject, history),
    needsMatch: needsMatch(version) || kept !== null,
  };
  const asked = { ...bound, on, path, released, waitsFrom, uncorrected };
  const opposed = withDisputeAsVeto(subject, history.claim, viewpoint.now);
  const { target, claim } = withExclusionAsVeto(asked, opposed, viewpoint.membership);
  const { isForHeirs } = claimRules(claim.kind);
  const derived = (isForHeirs ? heirsVersionState : recoveryVersionState)(target, claim, viewpoint);
  if (derived === null) return null;
  const vetoedBy = [...new Set(item.filterEffective(claim.vetoes).map(({ by }) => by))].sort();
  const claimedSince = blocksDeletionSince(claim, vetoedBy.length > 0);
  const isDeleted = isDeletionEffective({ deletedAt: version.deletedAt, claimedSince, now: viewpoint.now }, version);
  const unclaimable = supersession ?? (isDeleted ? 'deleted' : null);
  const renaming = findRenaming(item, claim);
  return {
    on,
    path,
    vetoedBy,
    isDisputed:
      vetoedBy.length > 0 && item.filterEffective(history.claim.vetoes).every((each) => isDoubted(item.record, each)),
    unclaimable,
    claimAgainAt: (supersession === 'loosened' ? findPendingDrop(item, version, claim) : kept)?.endsAt ?? null,
    renamedAt: renaming?.version === version ? renaming.at : null,
    state: derived.state,
    committedAt: version.committedAt,
    terms: derived.terms,
    byName: byNameOf(target, claim, derived),
    markedPolicies: withLatePoliciesPending(item.record, withoutCopies(item.record, version), history.lastDay).policies,
    overriddenAt: overrideFor(item, claim),
    isHidden: version.deletedAt === null && item.versions.every(({ isCurrent }) => !isCurrent),
    closedPaths: version.fallback?.closedPaths ?? [],
    isOlder: version.isCurrent && version.fallback !== null,
    isClaimable: unclaimable === null,
    alongside: sharingGuesses(subject, on),
    guessCap: guessCapOf(claim.kind, found),
    ...summaryOf(item, version),
  };
}

/** The version with the policies that bind this claim. A recovery is bound by all, so that no report shortens her delay. */
function withBindingPolicies(
  { item: { record }, version }: ItemVersion,
  { claim, lastDay }: ClaimHistory,
): VersionState {
  if (claim.heirs === undefined) return withDisputePending(record, version);
  return withLatePoliciesPending(record, withoutCoveredPolicies(record, version), lastDay);
}

function withDisputeAsVeto({ item, version }: ItemVersion, claim: ClaimRecord, now: number): ClaimRecord {
  const stops =
    claim.heirs === undefined ? stopsOfVersion(item.record, version) : stopsForHeirs(item.record, item.versions, now);
  return { ...claim, vetoes: [...claim.vetoes, ...stops] };
}

const isReleasedTo = ({ releases }: ClaimHistory, { manifestId }: VersionState): boolean =>
  releases.some((each) => each.manifestId === manifestId);

/** A version that the claim cannot open shows the release of its item, so that a renewal hides no release (promise 10). */
const isAnyVersionReleasedTo = ({ releases }: ClaimHistory, item: ItemState): boolean =>
  releases.some((each) => versionNumberOf(item, each) !== undefined);

/** A claim opens neither a version that the owner has replaced, nor one that she made to shut the claim out (promise 4). */
function findSupersession(
  subject: ItemVersion,
  history: ClaimHistory,
  isKept: boolean,
  { membership }: Viewpoint,
): Supersession | null {
  if (!subject.version.isCurrent && !isKept && !mayFetchAgain(subject, history)) return 'replaced';
  if (isOpenedBeforeFallback(history.claim, subject.version)) return 'replaced';
  if (isBarredByFreshStart(subject, history)) return 'after-release';
  const opening = { size: membership.size, isOpened: isAnyVersionReleasedTo(history, subject.item) };
  if (hasLaterClaim(subject, history.claim, opening)) return 'later-claim';
  return findPendingDrop(subject.item, subject.version, history.claim) === null ? null : 'loosened';
}

/**
 * Once a claim has opened an item, neither it nor its continuations open a version that is committed afterwards (promise 4).
 * The key does not matter, because she may start again on a new phone. A key that the claim installed is always later.
 */
function isBarredByFreshStart({ item, version }: ItemVersion, { ownOpenings, installedKeys }: ClaimHistory): boolean {
  if (installedKeys.has(version.madeBy)) return true;
  return ownOpenings.some((opening) => isCommittedAfter(version, item, opening));
}

/**
 * A recovery may fetch the version that it opened again, while only its own first renewal has replaced that version. The
 * device may have crashed after that renewal and before it showed the secrets (promise 6).
 */
function mayFetchAgain({ item: { record }, version }: ItemVersion, history: ClaimHistory): boolean {
  const { installedKeys } = history;
  if (!isReleasedTo(history, version) || !installedKeys.has(record.ownerKey)) return false;
  const newer = record.commits.filter(({ backupVersion }) => backupVersion > version.backupVersion);
  return (
    new Set(newer.map(({ manifestId }) => manifestId)).size === 1 && newer.every(({ by }) => installedKeys.has(by))
  );
}

/**
 * Every claim waits a whole period for each new version, however early it was approved (promise 4). The owner may have put a
 * new secret into it without knowing of the claim. Null if only the approvals matter.
 */
function earliestWaitStart(subject: ItemVersion, history: ClaimHistory): number | null {
  const { item, version } = subject;
  // The claim never opens this version, so the version must not prolong the claim.
  if (isBarredByFreshStart(subject, history)) return null;
  // Promise 2: a continuation inherits no waiting from the time in which the version was hidden.
  if (version.fallback !== null && !isOpenedBeforeFallback(history.claim, version)) return version.fallback.since;
  // Promise 7: a thief who keeps renewing delays a claim only until its permission voids his versions.
  const renewals = item.versions
    .filter(({ isVoid, backupVersion }) => !isVoid && backupVersion > 1 && backupVersion <= version.backupVersion)
    .map(({ committedAt }) => committedAt);
  // The heirs' wait starts with the guardians' match, which already implies that the first version exists.
  return latest(...renewals, history.claim.heirs === undefined ? item.enrolledAt : findDisputeEnd(item.record));
}

/**
 * A recovery holds up a pending deletion from the moment that it opens, since a thief may have signed the deletion (promise
 * 6). Anybody can report a death, so heirs do so only from their first approval, and not against a veto (promise 8).
 */
function blocksDeletionSince({ kind, openedAt, ballots, claimId }: ClaimRecord, isVetoed: boolean): number | null {
  if (!claimRules(kind).isForHeirs) return openedAt;
  if (isVetoed) return null;
  return earliest(...ballots.map(({ votes }) => enoughApprovalsAt({ claimId, votes }, 1)));
}

/** An attempt on a path without words guesses nothing, so it uses up no guess at another version's sentence (promise 7). */
function sharingGuesses({ item, version }: ItemVersion, on: Path): string[] {
  const hasWords = ({ paths }: VersionState): boolean => !isWordless(paths[on]?.unlock ?? 'memorable');
  return item.versions
    .filter((each) => each.isCurrent && each !== version && hasWords(each))
    .map((each) => each.manifestId);
}

/** Heirs get fewer guesses on the recovery path, whose memorable information was never meant for them (promise 9). */
function guessCapOf(kind: ClaimKind, { on, path }: Pick<Target, 'on' | 'path'>): number | null {
  return claimRules(kind).isForHeirs && on === 'recovery' && !isWordless(path.unlock) ? LIMITS.guessesOfHeirs : null;
}
