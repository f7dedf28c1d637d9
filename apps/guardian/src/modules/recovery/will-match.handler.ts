import { Injectable } from '@nestjs/common';
import { verifyGuardianStatement, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../platform/database/index.js';
import { URGENT_CLAIM_TRAITS } from '../claims/claim-traits.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';

/** Accepts guardians' statements that a will belongs to a recovery's claimant. */
@Injectable()
@HandlesStatement({
  type: 'will-match',
  ...URGENT_CLAIM_TRAITS,
  awaitedOn: 'claim',
  bounds: [{ per: 'claim', max: 64 }],
})
export class WillMatchHandler implements StatementHandler<'will-match'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify(statement: ParsedStatement<'will-match'>): Promise<GuardianStatement<'will-match'>> {
    await this.claimStatus.getClaim(statement.body.claimId);
    const membership = await this.federation.current();
    const match = verifyGuardianStatement(statement, 'will-match', membership);
    membership.requireCurrent(match.by.configId);
    return match;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'will-match'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
