import { Injectable } from '@nestjs/common';
import type { BounceRequest } from '@wardkeep/operator';
import { bounceInForce } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Reads } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import type { ClaimRow } from '../claims/claim.repository.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { type BackupSnapshot, requireDecidable } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { OwnerNotificationRepository } from './owner-notification.repository.js';

/**
 * Records that mail to an owner bounced, after which this node doubles the heirs' wait (docs/protocol/inheritance.md).
 * Nothing is signed, so it also works during a reshare and while peers are down.
 */
@Injectable()
export class BounceService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly audit: AuditRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
    private readonly notices: OwnerNotificationRepository,
  ) {}

  /**
   * Does nothing if a bounce already applies to the claim.
   *
   * @throws ProblemError CLAIM_NOT_FOUND, CLAIM_NOT_JOINED, CLAIM_CLOSED, BACKUP_NOT_CLAIMED, CLAIM_RELEASED
   */
  async record(claimId: string, { backupId }: BounceRequest, operator: OperatorCaller): Promise<void> {
    await this.db.write(async (tx) => {
      const { claim, backups } = await this.claimStatus.get(tx, claimId);
      if (claim.kind !== 'inheritance')
        throw claimProblem('CLAIM_NOT_JOINED', 'a bounce affects only the wait of an inheritance claim');
      requireDecidable(claim, this.clock.now());
      const versions = backups.filter(({ row }) => row.backup_id === backupId);
      if (versions.length === 0) throw claimProblem('BACKUP_NOT_CLAIMED', 'the claim does not cover this backup');
      if (versions.some(({ state }) => state.status === 'released'))
        throw claimProblem(
          'CLAIM_RELEASED',
          'this guardian has already released the backup, so a bounce delays nothing',
        );
      const known = await Promise.all(versions.map((version) => this.describe(tx, claim, version)));
      if (known.every(({ bouncedAt }) => bouncedAt !== null)) return;
      await this.notices.saveBounce(tx, backupId, this.clock.now());
      await this.settlement.settle(tx, claimId);
      await this.audit.record(tx, operator, 'case.bounce', `${claimId}/${backupId}`);
    });
  }

  /** When a channel accepted the owner's notification, and when a bounce that applies to the claim was recorded. */
  async describe(reader: Reads, claim: ClaimRow, { row: { backup_id: backupId }, policies }: BackupSnapshot) {
    const told = await this.notices.listTold(reader, claim.claim_id);
    const bounces = await this.notices.listBounces(reader, [backupId]);
    return {
      notifiedAt: told.get(backupId) ?? null,
      bouncedAt: bounceInForce(bounces.get(backupId) ?? null, policies, claim.opened_at),
    };
  }
}
