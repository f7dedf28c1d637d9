import { Injectable } from '@nestjs/common';
import { verifyGuardianStatement, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { OVERRIDES_PER_CLAIM } from './own-overrides.js';

/** Accepts current guardians' revocations of an override, also after its claim has ended. */
@Injectable()
@HandlesStatement({
  type: 'override-revocation',
  ...URGENT_CLAIM_TRAITS,
  bounds: [{ per: 'claim', max: OVERRIDES_PER_CLAIM }],
})
export class OverrideRevocationHandler implements StatementHandler<'override-revocation'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify({
    text,
    body,
  }: ParsedStatement<'override-revocation'>): Promise<GuardianStatement<'override-revocation'>> {
    await this.claimStatus.getClaim(body.claimId);
    const membership = await this.federation.current();
    const statement = verifyGuardianStatement(text, 'override-revocation', membership);
    membership.requireCurrent(statement.by.configId);
    return statement;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'override-revocation'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
