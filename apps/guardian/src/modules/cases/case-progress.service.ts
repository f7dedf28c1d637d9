import { Injectable } from '@nestjs/common';
import { type CaseFacts, caseProgress, type CaseProgress } from '@wardkeep/operator';
import {
  claimRules,
  currentSignatures,
  guessesLeft,
  isWillAtStake,
  keyToOverride,
  type WillStatus,
  unlockOf,
  willStatusOf,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { changeAfterLossOf } from '../claims/status/changes-after-loss.js';
import type { BackupSnapshot, ClaimSnapshot, ItemSnapshot, WillSnapshot } from '../claims/status/claim-snapshot.js';
import { DismissalService } from '../claims/pause/dismissal.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { inheritanceFactsOf, laterChecksOf } from '../inheritance/inheritance-facts.js';
import { InheritanceIdentityService } from '../inheritance/inheritance-identity.service.js';
import { GuessCounterService } from '../release/attempts/guess-counter.service.js';
import { acceptedOf } from '../statements/accepted-statements.js';
import { ReleaseAnswerService } from '../release/release-answer.service.js';
import { CaseOverridesService } from './case-overrides.service.js';
import { CaseRecordsService } from './case-records.service.js';
import { decisionOf, shownStatusOf } from './decision-views.js';
import { ReleaseDatesService } from './release-dates.service.js';

type BackupFacts = CaseFacts['backups'][number];

/** Gathers the inputs for the protocol's `caseProgress`. */
@Injectable()
export class CaseProgressService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly claimStatus: ClaimStatusService,
    private readonly dismissals: DismissalService,
    private readonly counters: GuessCounterService,
    private readonly records: CaseRecordsService,
    private readonly overrides: CaseOverridesService,
    private readonly people: InheritanceIdentityService,
    private readonly dates: ReleaseDatesService,
    private readonly answers: ReleaseAnswerService,
  ) {}

  /** @param self - This guardian's index, unless it has left the federation. */
  async of(snapshot: ClaimSnapshot, self: number | undefined): Promise<CaseProgress> {
    const { claim, facts, ballots, state } = snapshot;
    const { matches, joins } = inheritanceFactsOf(facts);
    const claimable = snapshot.backups.filter(({ isClaimable }) => isClaimable);
    return caseProgress({
      ...state,
      status: shownStatusOf(snapshot),
      claimId: claim.claim_id,
      kind: claim.kind,
      isPractice: claim.practice === 1,
      isAdmitted: facts.admittedAt !== null,
      self: self ?? null,
      ownDecision: decisionOf(snapshot, self),
      ballots,
      objections: (await this.dismissals.list(facts, self)).filter(({ isDismissed }) => !isDismissed),
      // Before the lookup, finding no backup is no reason to ask for another name.
      names:
        state.approvedAt === null || claim.identity_status === 'pending' ? [] : await this.people.listNames(snapshot),
      matches,
      laterChecks: laterChecksOf(snapshot),
      joins: joins.map(({ id, received_at: knownAt }) => ({ id, knownAt })),
      backups: [
        ...(await Promise.all(claimable.map((backup) => this.backupFactsOf(backup, snapshot)))),
        ...(await Promise.all(willsShown(snapshot).map((will) => this.willFactsOf(will, snapshot)))),
      ],
      changedAfterLoss: changedAfterLoss(snapshot, self),
      keyTasks: await this.overrides.listTasks(snapshot, self),
      earlyVetoes: await this.earlyVetoesOf(snapshot),
      now: this.clock.now(),
    });
  }

  private async backupFactsOf(backup: BackupSnapshot, snapshot: ClaimSnapshot): Promise<BackupFacts> {
    const { row, state, terms } = backup;
    const versions = snapshot.backups.filter((other) => other.row.backup_id === row.backup_id);
    const refusal = await this.answers.findRefusal(snapshot, backup);
    return {
      backupId: row.backup_id,
      state: this.federationStateOf(backup, snapshot, refusal),
      refusal,
      heldSince: Math.min(...versions.map((version) => version.row.committed_at ?? 0)),
      terms,
      byName: backup.byName,
      overriders: overridersOf(backup, snapshot),
      isOverridden: backup.overriddenAt !== null,
      guesses: ['waiting', 'releasable'].includes(state.status) ? await this.guessesOf(backup, snapshot) : null,
    };
  }

  /** Replaces this node's wait by the federation's. Any other obstacle here, such as a hold, still counts. */
  private federationStateOf(
    backup: BackupSnapshot,
    snapshot: ClaimSnapshot,
    refusal: string | null,
  ): BackupFacts['state'] {
    const { state } = backup;
    const date = this.dates.find(snapshot, backup);
    if (date === null) return state;
    const isOver = this.clock.now() >= date.at && (state.status === 'releasable' || refusal === 'DELAY_NOT_OVER');
    return { ...state, releasableAt: date.at, status: isOver ? 'releasable' : 'waiting' };
  }

  private async willFactsOf(will: WillSnapshot, snapshot: ClaimSnapshot): Promise<BackupFacts> {
    const { backupId, enrolledAt: heldSince, matchedBy } = will;
    const status = willStatusOf(snapshot.state, will, this.clock.now());
    const facts = {
      backupId,
      state: willStateOf(will, status),
      refusal: status === 'expired' ? 'CLAIM_EXPIRED' : await this.answers.findWillObstacle(snapshot, will),
      heldSince,
      terms: null,
      overriders: overridersOf(will, snapshot),
      isOverridden: will.overriddenAt !== null,
      guesses: null,
    };
    return will.link === 'backup' ? facts : { ...facts, matchedBy, wasMatched: will.link !== null };
  }

  private async guessesOf(backup: BackupSnapshot, snapshot: ClaimSnapshot): Promise<BackupFacts['guesses']> {
    const { claim, membership, state } = snapshot;
    if (state.approvedAt === null) return null;
    const { limit, last, successes, elsewhere } = await this.counters.readOf(this.db, claim.claim_id, backup);
    // An unlock that names no claim, and got no quorum under an earlier one, asks nothing of this one.
    const unlocks = (await this.records.unlocksOf(claim.claim_id, [backup.row.manifest_id]))
      .filter((row) => row.received_at >= claim.opened_at)
      .map((row) => unlockOf(acceptedOf(row, 'unlock')))
      .filter(({ by, path }) => path === backup.on && membership.countsNow(by));
    return { limit, left: guessesLeft(limit, last - successes + elsewhere), unlocks };
  }

  /**
   * An owner can veto heirs before their backups are evaluated. Anyone can enrol under any name, so the claim counts as
   * stopped only if every backup under its names is vetoed.
   */
  private async earlyVetoesOf(snapshot: ClaimSnapshot): Promise<CaseFacts['earlyVetoes']> {
    const { claim, facts, state } = snapshot;
    if (!claimRules(claim.kind).isForHeirs || state.approvedAt !== null || facts.vetoes.length === 0) return 'none';
    const named = await this.claimStatus.listNamed(snapshot);
    const vetoed = named.filter(({ isVetoed }) => isVetoed);
    if (vetoed.length === 0) return 'none';
    return vetoed.length === named.length ? 'all' : 'some';
  }
}

function overridersOf({ row, vetoedBy }: ItemSnapshot, { facts, membership }: ClaimSnapshot): number[] {
  const overrides = currentSignatures(facts, membership).filter(
    ({ backupId, ownerKey }) => backupId === row.backup_id && ownerKey === keyToOverride(row.owner_key, vetoedBy),
  );
  return overrides.map(({ guardian }) => guardian);
}

/** Includes deleted and renamed backups, which have no claimable version. */
function changedAfterLoss(snapshot: ClaimSnapshot, self: number | undefined): string[] {
  const { backups, facts, membership } = snapshot;
  const ids = new Set(backups.filter(({ byName }) => byName?.isMatched === true).map(({ backupId }) => backupId));
  for (const { backupId, state } of backups) if (state.status === 'released') ids.delete(backupId);
  const own = currentSignatures(facts, membership).filter(({ guardian }) => guardian === self);
  return [...ids].filter((id) => {
    const key = changeAfterLossOf(snapshot, id)?.toOverride?.ownerKey;
    return key !== undefined && !own.some(({ backupId, ownerKey }) => backupId === id && ownerKey === key);
  });
}

/** The wills that are at stake, or on which a guardian has begun an override. */
const willsShown = (snapshot: ClaimSnapshot): WillSnapshot[] =>
  snapshot.wills.filter((will) => isWillAtStake(will) || overridersOf(will, snapshot).length > 0);

/** A deletion stops the take-over as a veto does, and the take-over can be due later than the end of the wait. */
function willStateOf({ state, readyAt }: WillSnapshot, status: WillStatus): BackupFacts['state'] {
  if (status === 'deleted') return { ...state, status: 'vetoed' };
  return status === 'waiting' ? { ...state, status: 'waiting', releasableAt: readyAt } : state;
}
