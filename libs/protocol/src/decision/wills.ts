/** When a recovery may take over a will (docs/protocol/recovery.md). Times are milliseconds since 1970. */
import { backupState, type BackupState, type KnownVote } from './status/backup-state.js';
import type { Ballot } from './votes/vote.js';
import { approvalsForHeirs } from './heirs/heirs-certificate.js';
import type { HeirsTerms } from './conditions/heirs-terms.js';
import { LIMITS } from '../limits.js';
import type { PathHeader } from '../statements/backups.js';
import { overrideFor, termsForHeirs, type Viewpoint } from './heirs-version.js';
import { reachable, takeOversOf } from './owner/key-chain.js';
import type { ItemState, OwnerState } from './owner/owner-state.js';
import type { ClaimRecord, TakeOverAct, WillMatch } from './owner/records.js';
import type { VersionState } from './owner/versions.js';

/** A will under a recovery. The status `releasable` means that its wait is over, and `released` that it is taken over. */
export interface ClaimedWill extends Pick<
  VersionState,
  'manifestId' | 'backupVersion' | 'policies' | 'lacksPolicy' | 'deletedAt'
> {
  readonly backupId: string;
  readonly ownerId: string;
  readonly enrolledAt: number;
  readonly firstEnrolledAt: number;
  readonly state: BackupState;
  /** The evidence that it is the claimant's: a backup that the claim took over, or at least one guardian's match. */
  readonly link: 'backup' | 'match' | null;
  /** Whether the claim covers a backup whose take-over would prove it. */
  readonly hasBackup: boolean;
  /** The indexes of the approving guardians whose matches count. */
  readonly matchedBy: readonly number[];
  /** The owner keys that have vetoed the claim, or renewed the will since it was linked. */
  readonly vetoedBy: readonly string[];
  /** When this node accepted the first standing veto, renewal or deletion; Infinity without one. */
  readonly objectedAt: number;
  readonly overriddenAt: number | null;
  /** The end of the wait, or later if this node's warning was late. */
  readonly readyAt: number | null;
  /** The owner key that this claim installed, or null. */
  readonly takenBy: string | null;
}

/** The path of a version that only heirs can open. */
export const willPathOf = ({ paths }: Pick<VersionState, 'paths'>): PathHeader | undefined =>
  paths.recovery === undefined ? paths.inheritance : undefined;

/** Derives an owner's wills under a recovery. Those that the claimant enrolled with her new key are left out. */
export function willsUnder(claim: ClaimRecord, owner: OwnerState, viewpoint: Viewpoint): ClaimedWill[] {
  if (claim.kind !== 'recovery') return [];
  return owner.items.flatMap((item) => {
    const current = item.versions
      .filter(({ isCurrent }) => isCurrent)
      .sort((a, b) => b.backupVersion - a.backupVersion);
    const taken = takeOversOf(item.record).find(({ claimId }) => claimId === claim.claimId);
    const version = item.versions.find(({ manifestId }) => manifestId === taken?.manifestId) ?? current[0];
    const path = version && willPathOf(version);
    if (version === undefined || path === undefined || !claim.covers.has(version.manifestId)) return [];
    if (taken?.isUnopened !== true && isInstalled(item.record.ownerKey, claim, owner)) return [];
    // An override has restored a version that she can recover, and only she can say which is hers.
    if (taken === undefined && current.some(({ paths }) => paths.recovery !== undefined)) return [];
    // After an override, the conditions of a thief's version must not delay her.
    const oldest = current.findLast((each) => willPathOf(each) !== undefined) ?? version;
    const terms = termsForHeirs({ version: oldest, on: 'inheritance', path }, claim.openedAt, viewpoint.membership);
    return terms === null ? [] : [describe({ owner, item, version, terms, taken }, claim, viewpoint.now)];
  });
}

const isInstalled = (key: string, { claimId }: ClaimRecord, { items }: OwnerState): boolean =>
  items.some(({ record }) => takeOversOf(record).some((each) => each.claimId === claimId && each.by === key));

interface Will {
  readonly owner: OwnerState;
  readonly item: ItemState;
  readonly version: VersionState;
  readonly terms: HeirsTerms;
  readonly taken: TakeOverAct | undefined;
}

function describe(will: Will, claim: ClaimRecord, now: number): ClaimedWill {
  const { item, version, terms, taken } = will;
  const takenBy = taken?.by ?? null;
  const { backupId, ownerKey } = item.record;
  const { manifestId, backupVersion, policies, lacksPolicy, deletedAt } = version;
  const { provenAt, hasBackup } = findProof(will, claim);
  const matches = (claim.wills?.matches ?? []).filter(
    (each) => each.backupId === backupId && each.ownerKey === ownerKey,
  );
  const matched = claim.ballots.map((ballot) => onlyMatchers(ballot, matches));
  const approvals = matched.flatMap(({ votes }) => votes.filter((each) => isUpheld(each, votes)));
  const linkedAt = Math.min(provenAt, ...approvals.map(({ knownAt }) => knownAt));
  // A renewal shows that the key is in use, as a veto does.
  const renewals = version.committedAt > linkedAt && !version.isVoid ? [version.committedAt] : [];
  const objections = [...item.standing(claim.vetoes), ...renewals.map((receivedAt) => ({ by: ownerKey, receivedAt }))];
  const heldSince = Math.max(item.enrolledAt, ...takeOversOf(item.record).map(({ receivedAt }) => receivedAt));
  const facts = { claimId: claim.claimId, vetoed: objections.length > 0, released: takenBy !== null, now };
  const waitOn = ({ config, votes }: Ballot<KnownVote>, from: number, seconds: number): BackupState => {
    const { needed, barred } = approvalsForHeirs(terms, config);
    return backupState({
      ...facts,
      ballots: [{ config, votes: facts.released ? [] : votes.filter(({ vote }) => !barred.has(vote.by.index)) }],
      terms: { approvals: needed, delaySeconds: Math.max(seconds, terms.waitingSeconds) },
      waitsFrom: Math.max(from, heldSince),
    });
  };
  const soonest = [
    ...matched.map((ballot) => waitOn(ballot, 0, LIMITS.matchedWillSeconds)),
    ...(provenAt === Infinity ? [] : claim.ballots.map((ballot) => waitOn(ballot, provenAt, 0))),
  ].reduce((first, next) => ((first.releasableAt ?? Infinity) < (next.releasableAt ?? Infinity) ? first : next));
  // The claim outlasts a take-over, so that a device that missed the responses can still fetch the plan.
  const state = taken === undefined ? soonest : { ...soonest, releasableAt: taken.receivedAt };
  const notice = Math.min(terms.waitingSeconds, LIMITS.lastNoticeSeconds) * 1000;
  const warnedAt = claim.wills?.warnedAt.get(backupId) ?? now;
  return {
    ...{ backupId, manifestId, backupVersion, policies, lacksPolicy, deletedAt, state, hasBackup, takenBy },
    ownerId: item.ownerId,
    enrolledAt: item.enrolledAt,
    firstEnrolledAt: item.firstEnrolledAt,
    link: provenAt < Infinity ? 'backup' : linkedAt < Infinity ? 'match' : null,
    matchedBy: [...new Set(approvals.map(({ vote }) => vote.by.index))],
    vetoedBy: [...new Set(objections.map(({ by }) => by))].sort(),
    objectedAt: Math.min(deletedAt ?? Infinity, ...objections.map(({ receivedAt }) => receivedAt)),
    overriddenAt: overrideFor(item, claim),
    readyAt: soonest.releasableAt === null ? null : Math.max(soonest.releasableAt, warnedAt + notice),
  };
}

/**
 * Finds when the claim opened and took over a version that was signed by the will's key, or by a key that succeeded it in the
 * same way. Who held that backup is irrelevant: anyone can plant one and hand it to any key.
 */
function findProof({ owner, item }: Will, { claimId, covers }: ClaimRecord) {
  const recoveries = owner.items.flatMap(({ record }) =>
    takeOversOf(record).flatMap((act) => {
      const opened = record.commits.find(({ manifestId }) => manifestId === act.manifestId);
      if (opened === undefined || act.isUnopened === true) return [];
      return [{ ...act, madeBy: opened.by, isInForce: record.ownerKey === act.by }];
    }),
  );
  const keys = reachable(item.record.ownerKey, (key) =>
    recoveries.filter(({ madeBy }) => madeBy === key).map(({ by }) => by),
  );
  const proofs = recoveries.filter((each) => each.claimId === claimId && each.isInForce && keys.has(each.madeBy));
  const isProof = ({ isCurrent, paths, manifestId, madeBy }: VersionState): boolean =>
    isCurrent && paths.recovery !== undefined && covers.has(manifestId) && keys.has(madeBy);
  return {
    provenAt: Math.min(...proofs.map(({ receivedAt }) => receivedAt)),
    hasBackup: owner.items.some(({ versions }) => versions.some(isProof)),
  };
}

/** Keeps the approvals that a match has followed, dated by it. A reshare for theft thus voids matches with the approvals. */
function onlyMatchers({ config, votes }: Ballot<KnownVote>, matches: readonly WillMatch[]): Ballot<KnownVote> {
  const dated = votes.flatMap(({ vote, knownAt }): KnownVote[] => {
    if (vote.decision === 'reject') return [{ vote, knownAt }];
    const own = matches.find(({ by }) => by.index === vote.by.index && by.epoch >= vote.by.epoch);
    return own === undefined ? [] : [{ vote, knownAt: Math.max(knownAt, own.knownAt) }];
  });
  return { config, votes: dated };
}

const isUpheld = ({ vote: { by } }: KnownVote, votes: readonly KnownVote[]): boolean =>
  votes.every(({ vote }) => vote.by.index !== by.index || vote.decision === 'approve');

/** Whether a will bears on the claim's status and expiry, and its owner is warned. Anyone can plant the others. */
export const isWillAtStake = ({ link, takenBy, deletedAt, overriddenAt }: ClaimedWill): boolean =>
  takenBy !== null || (link !== null && (deletedAt === null || overriddenAt !== null));
