import { Injectable } from '@nestjs/common';
import type { WillMatchRequest } from '@wardkeep/operator';
import { signingKeyField, type StatementId } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import { DocumentCheckService } from '../claims/identity/document-check.service.js';
import { findApproval, requireDecidable } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { DecisionService } from '../claims/voting/decision.service.js';
import { FederationService } from '../membership/federation.service.js';
import { VersionFloorService } from '../peers/version-floor.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';

/** Signs this guardian's matches of wills to a recovery's claimant. */
@Injectable()
export class WillService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly floor: VersionFloorService,
    private readonly readiness: ReadinessGuardService,
    private readonly claimStatus: ClaimStatusService,
    private readonly documents: DocumentCheckService,
    private readonly decisions: DecisionService,
  ) {}

  /**
   * @param request - The will, and the identity typed anew from the claimant's documents.
   * @throws ProblemError GUARDIAN_OUTDATED, IDENTITY_MISMATCH, CLAIM_CLOSED, NOT_APPROVED_HERE, BACKUP_NOT_CLAIMED
   */
  async match(claimId: StatementId, request: WillMatchRequest, operator: OperatorCaller): Promise<void> {
    const { backupId } = request;
    await this.readiness.ensure();
    await this.floor.ensure();
    await this.documents.requireIdentity(await this.claimStatus.getClaim(claimId), request);
    await this.db.write(async (tx) => {
      const snapshot = await this.claimStatus.get(tx, claimId);
      requireDecidable(snapshot.claim, this.clock.now());
      const { index } = this.federation.self(snapshot.membership);
      if (findApproval(snapshot, index) === undefined)
        throw claimProblem('NOT_APPROVED_HERE', 'approve the claim before matching a will');
      const will = snapshot.wills.find((each) => each.backupId === backupId);
      if (will === undefined || snapshot.state.approvedAt === null)
        throw claimProblem('BACKUP_NOT_CLAIMED', 'the claim lacks a quorum, or covers no such will');
      if (will.takenBy !== null || will.matchedBy.includes(index)) return;
      const ownerKey = signingKeyField.parse(will.row.owner_key);
      await this.decisions.renewApproval(tx, snapshot, operator);
      const statement = await this.federation.sign('will-match', { claimId, backupId, ownerKey });
      await this.decisions.record(tx, statement, operator, 'case.match', `${claimId} ${backupId}`);
    });
  }
}
