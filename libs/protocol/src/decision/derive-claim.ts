/**
 * The entry point of the rules on who gets what, and when. Nodes store signed statements and the times at which they accepted
 * them, and derive everything else again for each decision:
 *
 * 1. `deriveOwners` groups the items under a name by owner, and finds the versions, policies and vetoes that stand.
 * 2. `versionsUnder` and `willsUnder` work out whether and when the claim can open each version or take over each will.
 * 3. `claimState` sums these up as the claim's status and expiry.
 *
 * `releaseDecision` then answers one request from the result. Comments cite the promises of docs/promises.md by number, and
 * docs/protocol/owner.md names the function for each question. Times are milliseconds since 1970.
 */
import { hasRecordGap, memoryOf } from '../membership/memory.js';
import { withDoubts } from './by-name/doubts.js';
import { isAtStake, lineageOf, versionsUnder, type ClaimedVersion } from './claimed-versions.js';
import { approvalsVoidedAt, deadlineOf, defaultsSince } from './owner/federation-history.js';
import { openingsOf, type Opening } from './owner/fresh-start.js';
import { takeOversOf } from './owner/key-chain.js';
import { deriveOwners, type OwnerState } from './owner/owner-state.js';
import type { ClaimRecord, ItemRecord, ReleaseRecord } from './owner/records.js';
import { duringRecordGap } from './record-gap.js';
import { lacksCertificate } from './status/backup-state.js';
import { claimState, isFinalClaimStatus, type ClaimState, isClosedByRejections } from './status/claim-state.js';
import type { Viewpoint } from './target.js';
import { viewerOf } from './theft/reach.js';
import { claimRules } from './votes/claim-rules.js';
import { beforeLastRevocation } from './votes/revoked-approvals.js';
import { tallyBallot, type Ballot, type KnownVote, type Tally } from './votes/vote.js';
import { isWillAtStake, willsUnder, type ClaimedWill } from './wills.js';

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
  /** `deriveOwners` of the items at the viewpoint's time and with empty `claimIds`, if several claims share it. */
  readonly owners?: readonly OwnerState[];
}

/** Derives everything that releases, claim queries, check-ups, cases and notifications say about a claim. */
export function deriveClaim(record: ClaimRecord, identity: IdentityRecord, viewpoint: Viewpoint): DerivedClaim {
  const { membership, now } = viewpoint;
  const owners = ownersFor(record, identity, now);
  const claim = withEarlierExpiry(record, identity, viewpoint);
  const openings = openingsOf(evidenceOfOpenings(claim, identity), membership);
  const covered = owners.flatMap((owner) => versionsUnder(claim, owner, openings, viewpoint));
  const versions = withDoubts(covered, claim);
  const wills = owners.flatMap((owner) => willsUnder(claim, owner, viewpoint));
  const { claimId, kind, openedAt, admittedAt, ballots } = claim;
  const memory = memoryOf(membership);
  const backups = [...versions.filter(isAtStake), ...wills.filter(isWillAtStake)].map((each) => each.state);
  const decidedBy = deadlineOf(claim, membership, now);
  const wasVoided = approvalsVoidedAt(claim, membership) !== null;
  const state = claimState({
    claimId,
    kind,
    openedAt,
    admittedAt,
    ballots,
    decidedBy,
    // A claim that is still approved needs the new time too, if an item asks for more approvals than it had.
    lastsUntil: wasVoided && backups.some(lacksCertificate) ? decidedBy : claim.lastsUntil,
    // A claim is also withdrawn, without a statement, when a later claim continues it.
    isWithdrawn: claim.isWithdrawn || claim.stored.status === 'withdrawn',
    backups,
    defaultDelaySeconds: defaultsSince(membership, openedAt).policies[claimRules(kind).delay],
    memory,
    now,
  });
  const status = wasVoided && wasReleased(claim, openings) ? 'released' : state.status;
  return {
    state: withStoredEnd({ ...state, status }, claim, now),
    ...decisiveBallot(claim),
    versions: hasRecordGap(memory) ? versions.map((each) => duringRecordGap(each, state, now)) : versions,
    wills: hasRecordGap(memory) ? wills.map((each) => duringRecordGap(each, state, now)) : wills,
  };
}

/** Claims see their owners alike, unless they have a permission of their own. */
function ownersFor(claim: ClaimRecord, { items, owners }: IdentityRecord, now: number): readonly OwnerState[] {
  const viewer = viewerOf(claim);
  const hasPermission = items.some(({ overrides }) =>
    overrides.some(({ claimId }) => viewer.claimIds.some((own) => own === claimId)),
  );
  return owners === undefined || hasPermission ? deriveOwners(items, viewer, now) : owners;
}

/**
 * A revoked approval never shortens a claim, so another guardian can step in (promise 7). A long wait outlasts the deadline
 * for approvals, and one guardian could otherwise make the claim expire at once.
 */
function withEarlierExpiry(claim: ClaimRecord, identity: IdentityRecord, viewpoint: Viewpoint): ClaimRecord {
  const earlier = beforeLastRevocation(claim);
  if (earlier === null || isClosedByRejections(claim.ballots, claim.claimId)) return claim;
  // Without a quorum, a claim may cover no items from which to derive its expiry. A newcomer has not stored that expiry.
  const lastsUntil =
    claim.covers.size === 0 ? claim.stored.expiresAt : deriveClaim(earlier, identity, viewpoint).state.expiresAt;
  return { ...claim, lastsUntil };
}

/** A backup's take-over shows that the claimant opened it, as a release does (promise 4). A will's take-over does not. */
function evidenceOfOpenings(claim: ClaimRecord, { items }: IdentityRecord): ReleaseRecord[] {
  const takeOvers = items
    .flatMap(takeOversOf)
    .filter(({ isUnopened }) => isUnopened !== true)
    .map((each) => ({ ...each, by: 'claimant' as const }));
  return [...lineageOf(claim).flatMap((each) => each.releases), ...takeOvers];
}

/**
 * A claim still shows as released after its approvals have become void (promise 10). Without approvals, an
 * inheritance claim covers no version that could show the release.
 */
const wasReleased = (claim: ClaimRecord, openings: readonly Opening[]): boolean =>
  openings.some(({ claimId, isReleased }) => claimId === claim.claimId && isReleased);

/**
 * No later policy, item or sign of life revives a claim that has ended (promise 10). A released claim keeps its status, and
 * ends by its date.
 */
function withStoredEnd(state: ClaimState, { stored }: ClaimRecord, now: number): ClaimState {
  const hasEnded = stored.status === 'expired' || (stored.status === 'released' && now > stored.expiresAt);
  if (!hasEnded) return state;
  const status = isFinalClaimStatus(state.status) ? state.status : stored.status;
  return { ...state, status, expiresAt: Math.min(state.expiresAt, stored.expiresAt) };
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
