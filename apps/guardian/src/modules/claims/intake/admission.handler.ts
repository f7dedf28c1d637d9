import { Injectable } from '@nestjs/common';
import { LIMITS, verifyAdmission, type Admission, type ParsedStatement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimRepository } from '../claim.repository.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';

/**
 * Accepts other guardians' admissions. The claim and evidence quotas depend on them, so one is accepted before its
 * claim, which might not fit without it.
 */
@Injectable()
@HandlesStatement({
  type: 'admission',
  ...URGENT_CLAIM_TRAITS,
  awaitedOn: 'claim',
  bounds: [
    { per: 'claim', max: 2 },
    { per: 'signer', max: 1000, withinSeconds: LIMITS.claimLifetimeSeconds },
  ],
})
export class AdmissionHandler implements StatementHandler<'admission'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claims: ClaimRepository,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify({ text, body: { claimId } }: ParsedStatement<'admission'>): Promise<Admission> {
    const membership = await this.federation.current();
    const admission = verifyAdmission(text, { membership, claimId });
    membership.requireCurrent(admission.by.configId);
    return admission;
  }

  async apply(tx: Tx, { body: { claimId } }: Admission): Promise<void> {
    if ((await this.claims.find(tx, claimId)) === null) return;
    await this.settlement.settle(tx, claimId);
  }
}
