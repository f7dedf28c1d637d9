import { Injectable } from '@nestjs/common';
import type { UnlockRequest } from '@wardkeep/operator';
import { statementIdField } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { claimProblem } from '../../claims/claim-problems.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { attemptProblem } from '../attempt-problems.js';
import { GuessCounterService } from './guess-counter.service.js';

/** Signs this guardian's consent to more guesses for an approved claim. */
@Injectable()
export class UnlockService {
  constructor(
    private readonly db: Database,
    private readonly audit: AuditRepository,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly floor: VersionFloorService,
    private readonly claimStatus: ClaimStatusService,
    private readonly intake: StatementService,
    private readonly counters: GuessCounterService,
  ) {}

  /**
   * @param request - The backup version, the path and the new absolute limit.
   * @returns The unlock's id and the limit now in force on this node.
   * @throws ProblemError NOT_APPROVED, BACKUP_NOT_FOUND, UNLOCK_INVALID, GUARDIAN_OUTDATED
   */
  async unlock(
    claimId: string,
    request: UnlockRequest,
    operator: OperatorCaller,
  ): Promise<{ id: string; limit: number }> {
    await this.readiness.ensure();
    await this.floor.ensure();
    const { manifestId, path, limit } = request;
    return this.db.write(async (tx) => {
      const { backups, state } = await this.claimStatus.get(tx, claimId);
      if (state.approvedAt === null)
        throw claimProblem('NOT_APPROVED', 'only an approved claim can be given more guesses');
      const backup = backups.find(({ row }) => row.manifest_id === manifestId);
      if (backup === undefined)
        throw claimProblem('BACKUP_NOT_FOUND', 'the claimed identity has no such backup on this guardian');
      const counter = await this.counters.readOf(tx, claimId, backup);
      if (path !== backup.on || limit <= counter.limit) {
        throw attemptProblem('UNLOCK_INVALID', `limit must be above the current limit of ${String(counter.limit)}`);
      }
      const fields = { manifestId, path, limit, claimId: statementIdField.parse(claimId) };
      const statement = await this.federation.sign('unlock', fields);
      await this.intake.take(tx, { statement, origin: 'console' });
      await this.audit.record(tx, operator, 'case.unlock', `${claimId} ${manifestId} ${String(limit)}`);
      return { id: statement.id, limit: (await this.counters.readOf(tx, claimId, backup)).limit };
    });
  }
}
