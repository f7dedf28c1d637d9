import { Injectable } from '@nestjs/common';
import type { DeathConfirmationRequest } from '@wardkeep/operator';
import { isMoreThanCopy, type StatementId } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import { findApproval, requireDecidable } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { DecisionService } from '../claims/voting/decision.service.js';
import { FederationService } from '../membership/federation.service.js';
import { VersionFloorService } from '../peers/version-floor.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { laterChecksOf } from './inheritance-facts.js';

/** Adds a better check of the death to this guardian's approval, which cannot be signed twice. */
@Injectable()
export class DeathConfirmationService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly floor: VersionFloorService,
    private readonly claimStatus: ClaimStatusService,
    private readonly decisions: DecisionService,
  ) {}

  /**
   * Signs nothing if this guardian has already checked more than a copy.
   *
   * @throws ProblemError CLAIM_CLOSED, CLAIM_NOT_JOINED, GUARDIAN_OUTDATED, NOT_APPROVED_HERE, NOT_ACTING
   */
  async confirm(claimId: StatementId, { check }: DeathConfirmationRequest, operator: OperatorCaller): Promise<void> {
    await this.readiness.ensure();
    const claim = requireDecidable(await this.claimStatus.getClaim(claimId), this.clock.now());
    if (claim.kind !== 'inheritance')
      throw claimProblem('CLAIM_NOT_JOINED', 'only an inheritance claim reports a death');
    await this.floor.ensure();
    await this.db.write(async (tx) => {
      const snapshot = await this.claimStatus.get(tx, claimId);
      requireDecidable(snapshot.claim, this.clock.now());
      const { index } = this.federation.self(snapshot.membership);
      const approval = findApproval(snapshot, index);
      if (approval === undefined)
        throw claimProblem('NOT_APPROVED_HERE', 'approve the claim first, and state the check in the vote');
      if (isMoreThanCopy(approval, laterChecksOf(snapshot))) return;
      const statement = await this.federation.sign('death-confirmation', { claimId, check });
      await this.decisions.record(tx, statement, operator, 'case.confirm-death');
    });
  }
}
