import { Injectable } from '@nestjs/common';
import { verifyWithdrawal, type ParsedStatement, type VerifiedStatement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';

/** Accepts a claimant's withdrawal, from any epoch. A claim that is already closed keeps its status. */
@Injectable()
@HandlesStatement({ type: 'withdraw', ...URGENT_CLAIM_TRAITS, bounds: [{ per: 'claim', max: 2 }] })
export class WithdrawHandler implements StatementHandler<'withdraw'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify(statement: ParsedStatement<'withdraw'>): Promise<VerifiedStatement<'withdraw'>> {
    const { claimId } = statement.body;
    const { session_key: sessionKey } = await this.claimStatus.getClaim(claimId);
    const { federationId } = await this.federation.current();
    return verifyWithdrawal(statement, { federationId, claimId, sessionKey });
  }

  async apply(tx: Tx, { body }: VerifiedStatement<'withdraw'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
