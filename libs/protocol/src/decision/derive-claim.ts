/** The status and dates of a claim on each item (docs/protocol/owner.md). Times are milliseconds since 1970. */
import { isDeletionEffective } from './owner/version-rules.js';
import { backupState, enoughApprovalsAt, type BackupState, type KnownVote } from './status/backup-state.js';
import { claimedPath, claimRules, type ClaimKind } from './votes/claim-rules.js';
import { claimState, type ClaimState, isFinalClaimStatus } from './status/claim-state.js';
import { tallyBallot, type Ballot, type Tally } from './votes/vote.js';
import type { HeirsTerms } from './conditions/heirs-terms.js';
import { LIMITS } from '../limits.js';
import type { Membership } from '../membership/membership.js';
import { policyInForce } from './conditions/policy-in-force.js';
import { approvalsVoidedAt, deadlineOf, defaultsSince } from './owner/federation-history.js';
import { isCommittedAfter, isOfOwner, openingsOf, versionNumberOf, type Opening } from './owner/fresh-start.js';
import { heirsVersionState, overrideFor, termsForHeirs, type Target, type Viewpoint } from './heirs-version.js';
import { takeOversOf } from './owner/key-chain.js';
import { deriveOwners, type ItemState, type OwnerState } from './owner/owner-state.js';
import type { ClaimRecord, ItemRecord, ReleaseRecord } from './owner/records.js';
import type { VersionState } from './owner/versions.js';
import { isWillAtStake, willsUnder, type ClaimedWill } from './wills.js';

/** One version under one claim. */
export interface ClaimedVersion
  extends
    Pick<Target, 'on' | 'path'>,
    Pick<VersionState, 'manifestId' | 'backupVersion' | 'policies' | 'lacksPolicy' | 'deletedAt'> {
  readonly backupId: string;
  /** Equal for the items of one owner. */
  readonly ownerId: string;
  /** When the item's first version under this identity was committed. */
  readonly enrolledAt: number;
  readonly firstEnrolledAt: number;
  readonly state: BackupState;
  /** The conditions for heirs; null for a recovery. */
  readonly terms: HeirsTerms | null;
  /** The owner keys whose vetoes hold, also after a release. */
  readonly vetoedBy: readonly string[];
  /** When the overrides that this claim needs take effect, or null. */
  readonly overriddenAt: number | null;
  readonly isClaimable: boolean;
  /** `after-release`: the owner committed it after a release to this claim, or to one that it continues. */
  readonly unclaimable: null | 'replaced' | 'deleted' | 'after-release';
  /** Manifest ids of the item's other current versions, which share its guess limit. */
  readonly alongside: readonly string[];
  /** A guess limit for this claim that applies if it is below the manifest's, or null. Unlocks can raise it. */
  readonly guessCap: number | null;
}

export interface DerivedClaim {
  readonly state: ClaimState;
  /** The ballot that decided the claim, or else the current config's. */
  readonly ballot: Ballot<KnownVote>;
  readonly tally: Tally;
  readonly versions: readonly ClaimedVersion[];
  /** The wills under a recovery, which it can take over but never open. */
  readonly wills: readonly ClaimedWill[];
}

/** A node's records of the claimed identity. */
export interface IdentityRecord {
  readonly items: readonly ItemRecord[];
  /** Releases of these items to any claim. They matter only if a version was committed after the claim opened. */
  readonly releases: readonly ReleaseRecord[];
  /** `deriveOwners` of the items at the viewpoint's time, if several claims share it. */
  readonly owners?: readonly OwnerState[];
}

/** Derives everything that releases, claim queries, check-ups, cases and notifications say about a claim. */
export function deriveClaim(claim: ClaimRecord, identity: IdentityRecord, viewpoint: Viewpoint): DerivedClaim {
  const { membership, now } = viewpoint;
  const owners = identity.owners ?? deriveOwners(identity.items, now);
  const takeOvers = identity.items
    .flatMap(takeOversOf)
    .filter(({ isUnopened }) => isUnopened !== true)
    .map((each) => ({ ...each, by: 'claimant' as const }));
  const releases = [...lineageOf(claim).flatMap((each) => each.releases), ...identity.releases, ...takeOvers];
  const openings = openingsOf(releases, membership);
  // An item that was erased before this node joined may have been any owner's.
  const unplaced = openings.filter((each) => each.isReleased && !owners.some((owner) => isOfOwner(owner, each)));
  const versions = owners.flatMap((owner) => {
    const own = [...openings.filter((opening) => isOfOwner(owner, opening)), ...unplaced];
    return versionsUnder(claim, owner, own, viewpoint);
  });
  const wills = owners.flatMap((owner) => willsUnder(claim, owner, viewpoint));
  const { claimId, kind, openedAt, admittedAt, ballots } = claim;
  const state = claimState({
    claimId,
    kind,
    openedAt,
    admittedAt,
    ballots,
    decidedBy: deadlineOf(claim, membership),
    // A claim is also withdrawn, without a statement, when a later claim continues it.
    isWithdrawn: claim.isWithdrawn || claim.stored.status === 'withdrawn',
    backups: [...versions.filter(isAtStake), ...wills.filter(isWillAtStake)].map((each) => each.state),
    defaultDelaySeconds: defaultsSince(membership, openedAt).policies[claimRules(kind).delay],
    now,
  });
  // Heirs lose their names with their approvals, so no version shows the release.
  const wasReleased =
    approvalsVoidedAt(claim, membership) !== null &&
    openings.some((each) => each.claimId === claimId && each.isReleased);
  const status = wasReleased ? 'released' : state.status;
  return { state: withStoredEnd({ ...state, status }, claim, now), ...decisiveBallot(claim), versions, wills };
}

/** No later policy, item or sign of life revives a claim. A released one keeps its status, and ends by its date. */
function withStoredEnd(state: ClaimState, { stored }: ClaimRecord, now: number): ClaimState {
  const hasEnded = stored.status === 'expired' || (stored.status === 'released' && now > stored.expiresAt);
  if (!hasEnded) return state;
  const status = isFinalClaimStatus(state.status) ? state.status : stored.status;
  return { ...state, status, expiresAt: Math.min(state.expiresAt, stored.expiresAt) };
}

/** A claim and those that it continues. */
export function lineageOf(claim: ClaimRecord): ClaimRecord[] {
  const earlier = claim.heirs?.continues?.claim;
  return earlier === undefined ? [claim] : [claim, ...lineageOf(earlier)];
}

/** Whether a claim has opened a version's item, or could still open it. */
export const isAtStake = ({ unclaimable, state }: ClaimedVersion): boolean =>
  unclaimable !== 'after-release' || state.status === 'released';

function findPath(kind: ClaimKind, { paths }: VersionState): Pick<Target, 'on' | 'path'> | null {
  const on = claimedPath(kind, paths);
  const path = on === null ? undefined : paths[on];
  return on === null || path === undefined ? null : { on, path };
}

/** Whether a version has a path for a claim. Heirs use the recovery path if there is no other, unless the owner opted out. */
export function isOpenTo(
  { kind, openedAt }: Pick<ClaimRecord, 'kind' | 'openedAt'>,
  version: VersionState,
  membership: Membership,
): boolean {
  const found = findPath(kind, version);
  if (found === null) return false;
  return !claimRules(kind).isForHeirs || termsForHeirs({ version, ...found }, openedAt, membership) !== null;
}

function versionsUnder(
  claim: ClaimRecord,
  owner: OwnerState,
  openings: readonly Opening[],
  viewpoint: Viewpoint,
): ClaimedVersion[] {
  const lineage = new Set(lineageOf(claim).map(({ claimId }) => claimId));
  const takeOvers = owner.items.flatMap(({ record }) => takeOversOf(record));
  const installed = new Set(takeOvers.filter(({ claimId }) => claimId === claim.claimId).map(({ by }) => by));
  const releases = openings.filter(({ claimId, isReleased }) => claimId === claim.claimId && isReleased);
  return owner.items.flatMap((item) =>
    item.versions.flatMap((version) => {
      const found = claim.covers.has(version.manifestId) ? findPath(claim.kind, version) : null;
      if (found === null) return [];
      const isReleased = releases.some(({ manifestId }) => manifestId === version.manifestId);
      const before = openings.filter((opening) => isCommittedAfter(version, item, opening));
      const isBarred = installed.has(version.madeBy) || before.some(({ claimId }) => lineage.has(claimId));
      const isCurrent = version.isCurrent || (isReleased && isOnlyRotated(version, item, installed));
      const refusal = !isCurrent ? 'replaced' : isBarred ? 'after-release' : null;
      const released =
        isReleased || (refusal !== null && releases.some((each) => versionNumberOf(item, each) !== undefined));
      // Guardians can match an item to heirs only once it exists.
      const existsFrom = Math.max(claim.heirs === undefined ? item.enrolledAt : 0, revivedAt(item, version));
      const waitsFrom = isBarred ? 0 : before.length > 0 ? version.committedAt : existsFrom;
      return describe({ item, version, released, waitsFrom, ...found }, refusal, claim, viewpoint) ?? [];
    }),
  );
}

/** When a commit up to this version undid a deletion that had taken effect; 0 if none did. */
function revivedAt({ record: { commits, deletions } }: ItemState, { backupVersion }: VersionState): number {
  const times = commits.filter((each) => each.backupVersion <= backupVersion).map(({ receivedAt }) => receivedAt);
  const revivals = deletions.map(({ receivedAt }) => {
    const next = Math.min(...times.filter((at) => at > receivedAt));
    return next < Infinity && next >= receivedAt + LIMITS.looserInheritanceSeconds * 1000 ? next : 0;
  });
  return Math.max(0, ...revivals);
}

/** A device that crashed after the rotation of its recovery needs the released version again to show its secrets. */
function isOnlyRotated(version: VersionState, { record }: ItemState, installed: ReadonlySet<string>): boolean {
  const newer = record.commits.filter(({ backupVersion }) => backupVersion > version.backupVersion);
  const isSingle = new Set(newer.map(({ manifestId }) => manifestId)).size === 1;
  return isSingle && installed.has(record.ownerKey) && newer.every(({ by }) => installed.has(by));
}

function describe(
  target: Target,
  refusal: ClaimedVersion['unclaimable'],
  claim: ClaimRecord,
  viewpoint: Viewpoint,
): ClaimedVersion | null {
  const { item, version, on, path } = target;
  const { manifestId, backupVersion, policies, lacksPolicy, deletedAt } = version;
  const { isForHeirs } = claimRules(claim.kind);
  const found = (isForHeirs ? heirsVersionState : recoveryVersionState)(target, claim, viewpoint);
  if (found === null) return null;
  const vetoedBy = [...new Set(item.standing(claim.vetoes).map(({ by }) => by))].sort();
  const claimedSince = !isForHeirs ? claim.openedAt : vetoedBy.length > 0 ? null : firstApprovalAt(claim);
  const isDeleted = isDeletionEffective({ deletedAt, claimedSince, now: viewpoint.now }, version);
  const unclaimable = refusal ?? (isDeleted ? 'deleted' : null);
  return {
    manifestId,
    backupVersion,
    policies,
    lacksPolicy,
    deletedAt,
    on,
    path,
    vetoedBy,
    unclaimable,
    state: found.state,
    terms: found.terms,
    backupId: item.record.backupId,
    ownerId: item.ownerId,
    enrolledAt: item.enrolledAt,
    firstEnrolledAt: item.firstEnrolledAt,
    overriddenAt: overrideFor(item, claim),
    isClaimable: unclaimable === null,
    alongside: item.versions.filter((each) => each.isCurrent && each !== version).map((each) => each.manifestId),
    // The recovery path's memorable information was never meant for heirs, so they get fewer guesses at it.
    guessCap: isForHeirs && on === 'recovery' ? LIMITS.guessesOfHeirs : null,
  };
}

function recoveryVersionState(target: Target, claim: ClaimRecord, { membership, now }: Viewpoint) {
  const { item, version, released, waitsFrom } = target;
  const { claimId, ballots, openedAt, vetoes, kind } = claim;
  const defaults = defaultsSince(membership, openedAt);
  const terms = policyInForce(version.policies, defaults, openedAt);
  const facts = { claimId, ballots, terms, vetoed: item.standing(vetoes).length > 0, released, now };
  const state = backupState(facts);
  if (state.releasableAt === null) return { state, terms: null };
  const approvedAt = state.releasableAt - terms.delaySeconds * 1000;
  const lifetime = Math.max(terms.delaySeconds, defaults.policies.recoveryDelaySeconds) + claimRules(kind).readySeconds;
  // Later than that, the claim has expired for this item. Otherwise each new backup would extend old approvals.
  const isDelayed = waitsFrom > approvedAt && waitsFrom <= approvedAt + lifetime * 1000;
  return { state: isDelayed ? backupState({ ...facts, waitsFrom }) : state, terms: null };
}

function firstApprovalAt({ ballots, claimId }: ClaimRecord): number | null {
  const times = ballots.flatMap(({ votes }) => enoughApprovalsAt({ claimId, votes }, 1) ?? []);
  return times.length === 0 ? null : Math.min(...times);
}

/** The first ballot with an approval quorum or closing rejections, which stay final, or else the current one. */
function decisiveBallot({ ballots, claimId }: ClaimRecord): Pick<DerivedClaim, 'ballot' | 'tally'> {
  const isDecided = (each: Ballot<KnownVote>): boolean => {
    const { approvals, rejecters } = tallyBallot(each, claimId);
    return each.config.size.hasApprovalQuorum(approvals.keys()) || each.config.size.hasClosingRejections(rejecters);
  };
  const ballot = ballots.reduce((found, next) => (isDecided(found) ? found : next));
  return { ballot, tally: tallyBallot(ballot, claimId) };
}
