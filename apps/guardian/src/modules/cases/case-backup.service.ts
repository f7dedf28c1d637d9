import { Injectable } from '@nestjs/common';
import { caseBackupStatus, type CaseBackup, type CaseView } from '@wardkeep/operator';
import {
  agreedLosses,
  findCarriedPolicy,
  guessesLeft,
  hasRestartedWait,
  policiesAtLoss,
  type OverrideScope,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { PlanService } from '../backups/policies/plan.service.js';
import { BackupPartRepository } from '../backups/storage/backup-part.repository.js';
import { findHeader } from '../backups/storage/stored-backup.js';
import { VersionInviteRepository } from '../backups/storage/version-invite.repository.js';
import { changeAfterLossOf } from '../claims/status/changes-after-loss.js';
import type { BackupSnapshot, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { GroundsService, waysToReach } from '../claims/voting/grounds.service.js';
import { findUnsignedOverride } from '../claims/voting/own-overrides.js';
import { FederationService } from '../membership/federation.service.js';
import { GuessCounterService } from '../release/attempts/guess-counter.service.js';
import { ReleaseAnswerService } from '../release/release-answer.service.js';
import { CaseOverridesService } from './case-overrides.service.js';
import { pageOfCase } from './case-page.js';
import { hasEnded } from './decision-views.js';
import { contactOf, isContactAGround } from './identity-view.js';
import { InheritanceCaseService, type People } from './inheritance-case.service.js';
import { CaseWillService } from './case-will.service.js';
import { ReleaseDatesService } from './release-dates.service.js';

/** Builds the operators' view of the items under a claim. */
@Injectable()
export class CaseBackupService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly parts: BackupPartRepository,
    private readonly invites: VersionInviteRepository,
    private readonly counters: GuessCounterService,
    private readonly plans: PlanService,
    private readonly heirs: InheritanceCaseService,
    private readonly wills: CaseWillService,
    private readonly overrides: CaseOverridesService,
    private readonly dates: ReleaseDatesService,
    private readonly answers: ReleaseAnswerService,
    private readonly grounds: GroundsService,
    private readonly clock: Clock,
  ) {}

  async describeAll(
    snapshot: ClaimSnapshot,
    people: People,
    page: number,
  ): Promise<
    Pick<
      CaseView,
      | 'holdsBackup'
      | 'pages'
      | 'backups'
      | 'wills'
      | 'overriddenKeys'
      | 'otherOverrides'
      | 'formerKeys'
      | 'keyQuestions'
    >
  > {
    const { pages, ...shown } = pageOfCase(snapshot, page);
    const backups = await Promise.all(shown.backups.map((backup) => this.describe(backup, snapshot, people)));
    const wills = await this.wills.list(shown.wills, snapshot);
    return {
      holdsBackup: pages > 0,
      ...(pages > 1 && { pages }),
      backups,
      ...(wills.length > 0 && { wills }),
      ...(await this.overrides.describe(snapshot, this.federation.findSelf(snapshot.membership.current)?.index)),
    };
  }

  private async describe(
    backup: BackupSnapshot,
    snapshot: ClaimSnapshot,
    people: People,
  ): Promise<CaseView['backups'][number]> {
    const { row, on, state } = backup;
    const { membership } = snapshot;
    const { manifest_id: manifestId, backup_id: backupId } = row;
    const counter = await this.counters.readOf(this.db, snapshot.claim.claim_id, backup);
    const held = await this.parts.find(this.db, manifestId, on, membership.current.epoch);
    // Correct guesses do not count against the limit, here or in an unlock. Failures on other claimable versions do.
    const spent = counter.last - counter.successes + counter.elsewhere;
    const refusal = (await this.answers.findRefusal(snapshot, backup)) ?? (held === null ? 'PARTS_NOT_HELD' : null);
    const lostKey = changeAfterLossOf(snapshot, backupId)?.toOverride ?? null;
    const isVetoed = state.status === 'vetoed' || refusal === 'CLAIM_VETOED';
    return {
      manifestId,
      backupId,
      backupVersion: row.backup_version,
      path: on,
      committedAt: row.committed_at,
      enrolledAt: backup.enrolledAt,
      firstEnrolledAt: backup.firstEnrolledAt,
      deletedAt: backup.deletedAt,
      renamedAt: backup.renamedAt,
      unclaimable: backup.unclaimable,
      ...(backup.claimAgainAt !== null && { claimAgainAt: backup.claimAgainAt }),
      ...(backup.isOlder && { isOlder: true }),
      contact: await this.contactOf(backup, snapshot),
      ...(await this.describeMatching(backup, snapshot)),
      held: held !== null,
      isSuperseded: !backup.isClaimable,
      status: caseBackupStatus(state, refusal),
      refusal,
      approvalsNeeded: state.approvalsNeeded,
      releasableAt: state.releasableAt,
      ...(hasRestartedWait(snapshot.state, backup) && { waitRestartedAt: backup.committedAt }),
      collectableAt: this.dates.find(snapshot, backup)?.at,
      isVetoed,
      ...(isVetoed && backup.isDisputed && { isDisputed: true }),
      overriddenAt: backup.overriddenAt,
      toOverride: this.findOverride(backup, snapshot),
      ...(lostKey !== null && { lostKey }),
      guesses: { spent, limit: counter.limit, left: guessesLeft(counter.limit, spent) },
      heirs: await this.heirs.describeBackup(backup, snapshot, people),
      ...(await this.inviterOf(backup, snapshot)),
    };
  }

  private async describeMatching(
    { byName, backupId, record }: BackupSnapshot,
    snapshot: ClaimSnapshot,
  ): Promise<Pick<CaseBackup, 'byName'>> {
    if (byName === null) return {};
    const { membership, backups, tally } = snapshot;
    const self = this.federation.findSelf(membership.current)?.index;
    const versions = backups.filter((each) => each.backupId === backupId);
    const losses = agreedLosses([...new Set(backups.map((each) => each.record))], membership);
    const ways = (await this.grounds.listContacts({ record, versions }, null, losses)).map(waysToReach);
    const hasRejected = [...tally.rejecters].some((index) => index === self);
    const isOpen = self !== undefined && !hasRejected && !hasEnded(snapshot, this.clock.now());
    const guardians = membership.chain.flatMap(({ config }) => config.guardians);
    const saved = new Map([...record.versions, ...record.commits].map((each) => [each.manifestId, each.committedAt]));
    return {
      byName: {
        matches: byName.matches.map(({ by, ground, lostAt }) => ({
          guardian: guardians.findLast(({ index }) => index === by.index)?.name ?? '',
          ground,
          lostAt,
        })),
        isMatched: byName.isMatched,
        mayMatch: isOpen && !byName.matchedBy.includes(self),
        hasContact: ways.some(({ numbers, addresses }) => numbers.length + addresses.length > 0),
        savedAt: [...saved.values()].sort((a, b) => a - b),
        doubt: byName.isMatched ? byName.doubt : null,
      },
    };
  }

  /** The inviter may have left since. */
  private async inviterOf(
    { row }: BackupSnapshot,
    { membership }: ClaimSnapshot,
  ): Promise<Pick<CaseBackup, 'invitedBy'>> {
    const invite = await this.invites.find(this.db, row.manifest_id);
    const guardians = membership.chain.flatMap(({ config }) => config.guardians);
    const inviter = guardians.findLast(({ index }) => index === invite?.issuer_index);
    if (invite === null || inviter === undefined) return {};
    const isSlip = invite.is_slip === 1;
    return { invitedBy: { guardian: inviter.name, isSlip, isCancelled: isSlip && invite.revoked_at !== null } };
  }

  private findOverride(backup: BackupSnapshot, snapshot: ClaimSnapshot): OverrideScope | null {
    const self = this.federation.findSelf(snapshot.membership.current);
    return self === null ? null : findUnsignedOverride(snapshot, backup, self.index);
  }

  /**
   * Withholds the owner's contact until a guardian has approved. Anyone can enrol a backup under any name with their
   * own contact, and must not learn of the claim or influence it before a guardian has met the claimant.
   */
  private async contactOf(backup: BackupSnapshot, snapshot: ClaimSnapshot): Promise<string | null> {
    const { row, record, policies } = backup;
    const self = this.federation.findSelf(snapshot.membership.current)?.index;
    if (snapshot.tally.approvals.size === 0 || isContactAGround(snapshot, backup, self)) return null;
    const policy = findCarriedPolicy(policies, findHeader(row)?.paths ?? {});
    // The newest may be a thief's, so hers comes first.
    const shown = [...policiesAtLoss(record, policies, snapshot.claim.opened_at), ...(policy === null ? [] : [policy])];
    const plans = await Promise.all(shown.map(({ id }) => this.plans.find(id)));
    const contacts = plans.map((plan) => (plan === null ? '' : contactOf(plan.owner))).filter((each) => each !== '');
    return contacts.length === 0 ? null : [...new Set(contacts)].join(' · ');
  }
}
