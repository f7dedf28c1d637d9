import { Injectable } from '@nestjs/common';
import { type CaseView, guessesLeft } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { OwnerKeyOverrideRepository } from '../backups/policies/owner-key-override.repository.js';
import { PlanService } from '../backups/policies/plan.service.js';
import { BackupPartRepository } from '../backups/storage/backup-part.repository.js';
import type { BackupSnapshot, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { GuessCounterService } from '../release/attempts/guess-counter.service.js';
import { contactOf } from './identity-view.js';
import { InheritanceCaseService, type People } from './inheritance-case.service.js';

/** Builds the operators' view of one backup under a claim. */
@Injectable()
export class CaseBackupService {
  constructor(
    private readonly db: Database,
    private readonly overrides: OwnerKeyOverrideRepository,
    private readonly parts: BackupPartRepository,
    private readonly counters: GuessCounterService,
    private readonly plans: PlanService,
    private readonly heirs: InheritanceCaseService,
  ) {}

  async describe(
    backup: BackupSnapshot,
    snapshot: ClaimSnapshot,
    people: People,
  ): Promise<CaseView['backups'][number]> {
    const { row, on, state } = backup;
    const { claim, membership } = snapshot;
    const { manifest_id: manifestId, backup_id: backupId } = row;
    const counter = await this.counters.readOf(this.db, backup);
    const override = await this.overrides.find(this.db, backupId, row.owner_key, claim.kind);
    const held = await this.parts.find(this.db, manifestId, on, membership.current.epoch);
    // Correct guesses do not count against the limit, here or in an unlock. Failures on other claimable versions do.
    const spent = counter.last - counter.successes + counter.elsewhere;
    return {
      manifestId,
      backupId,
      backupVersion: row.backup_version,
      path: on,
      committedAt: row.committed_at,
      contact: await this.contactOf(backup, snapshot),
      held: held !== null,
      isSuperseded: !backup.isClaimable,
      status: state.status,
      approvalsNeeded: state.approvalsNeeded,
      releasableAt: state.releasableAt,
      isVetoed: state.status === 'vetoed',
      overriddenAt: override?.effective_at ?? null,
      guesses: { spent, limit: counter.limit, left: guessesLeft(counter.limit, spent) },
      heirs: await this.heirs.describeBackup(backup, snapshot, people),
    };
  }

  /**
   * Withholds the owner's contact until a guardian has approved. Anyone can enrol a backup under any name with their
   * own contact, and must not learn of the claim or influence it before a guardian has met the claimant.
   */
  private async contactOf({ row }: BackupSnapshot, { tally }: ClaimSnapshot): Promise<string | null> {
    if (tally.approvals.size === 0) return null;
    const plan = await this.plans.find(row.policy_id);
    const contact = plan === null ? '' : contactOf(plan.owner);
    return contact === '' ? null : contact;
  }
}
