import { Injectable } from '@nestjs/common';
import type { StatementId } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { ClaimFactsService } from '../status/claim-facts.service.js';
import { requireLive } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';

/** Signs this guardian's admission of a claim. From then on every guardian accepts the claimant's evidence. */
@Injectable()
export class ClaimAdmissionService {
  constructor(
    private readonly db: Database,
    private readonly audit: AuditRepository,
    private readonly federation: FederationService,
    private readonly facts: ClaimFactsService,
    private readonly intake: StatementService,
    private readonly claimStatus: ClaimStatusService,
  ) {}

  /**
   * Signs the admission unless this guardian already has.
   *
   * @param origin - `console` for an operator's action, `self` for an admission code.
   * @returns Whether a new admission was signed.
   */
  async sign(tx: Tx, claimId: StatementId, origin: 'self' | 'console'): Promise<boolean> {
    const self = this.federation.findSelf((await this.federation.current()).current);
    // A node that is not a guardian in this epoch admits nothing; a claim with its code proceeds like any other.
    if (self === null || (await this.facts.of(tx, claimId)).admissions.some(({ by }) => by.index === self.index))
      return false;
    const statement = await this.federation.sign('admission', { claimId });
    await this.intake.take(tx, { statement, origin });
    return true;
  }

  /**
   * Admits a claim at an operator's request.
   *
   * @throws ProblemError CLAIM_NOT_FOUND, CLAIM_CLOSED, FEDERATION_MOVED
   */
  async admit(claimId: StatementId, operator: OperatorCaller): Promise<void> {
    await this.db.write(async (tx) => {
      this.federation.self(await this.federation.current());
      requireLive(await this.claimStatus.getClaim(claimId, tx));
      if (await this.sign(tx, claimId, 'console')) await this.audit.record(tx, operator, 'case.admit', claimId);
    });
  }
}
