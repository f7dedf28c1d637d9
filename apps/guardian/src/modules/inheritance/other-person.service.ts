import { Injectable } from '@nestjs/common';
import type { OtherPersonRequest } from '@wardkeep/operator';
import type { StatementId } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { DecisionService } from '../claims/voting/decision.service.js';
import { FederationService } from '../membership/federation.service.js';
import { VersionFloorService } from '../peers/version-floor.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { MeetingService } from './meeting.service.js';

/** Records this guardian's finding that a recovery's claimant is not the deceased of an inheritance claim. */
@Injectable()
export class OtherPersonService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly floor: VersionFloorService,
    private readonly claimStatus: ClaimStatusService,
    private readonly meetings: MeetingService,
    private readonly decisions: DecisionService,
  ) {}

  /**
   * @param caseId - Either of the two claims.
   * @throws ProblemError CLAIM_NOT_FOUND, GUARDIAN_OUTDATED, NOT_ACTING
   */
  async record(
    caseId: StatementId,
    { otherClaimId, finding }: OtherPersonRequest,
    operator: OperatorCaller,
  ): Promise<void> {
    await this.readiness.ensure();
    await this.floor.ensure();
    await this.db.write(async (tx) => {
      const claim = await this.claimStatus.getClaim(caseId, tx);
      const other = (await this.meetings.listContradictions(tx, claim)).find(({ claimId }) => claimId === otherClaimId);
      if (other === undefined) throw claimProblem('CLAIM_NOT_FOUND', 'no claim with this id contradicts the case');
      if (other.finding !== null) return;
      const [claimId, recoveryId] = claim.kind === 'recovery' ? [otherClaimId, caseId] : [caseId, otherClaimId];
      const statement = await this.federation.sign('other-person', { claimId, recoveryId, finding });
      await this.decisions.record(tx, statement, operator, 'case.other-person', `${claimId} ${recoveryId}`);
    });
  }
}
