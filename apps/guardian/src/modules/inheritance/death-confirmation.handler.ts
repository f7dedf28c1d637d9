import { Injectable } from '@nestjs/common';
import {
  type GuardianStatement,
  type ParsedStatement,
  ProtocolError,
  verifyGuardianStatement,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../platform/database/index.js';
import { URGENT_CLAIM_TRAITS } from '../claims/claim-traits.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';

/** Accepts later checks of a death. One may arrive before the approval that makes it count. */
@Injectable()
@HandlesStatement({
  type: 'death-confirmation',
  ...URGENT_CLAIM_TRAITS,
  awaitedOn: 'claim',
  bounds: [{ per: 'claim', max: 8 }],
})
export class DeathConfirmationHandler implements StatementHandler<'death-confirmation'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify(statement: ParsedStatement<'death-confirmation'>): Promise<GuardianStatement<'death-confirmation'>> {
    const claim = await this.claimStatus.getClaim(statement.body.claimId);
    const membership = await this.federation.current();
    const confirmation = verifyGuardianStatement(statement, 'death-confirmation', membership);
    membership.requireCurrent(confirmation.by.configId);
    if (claim.kind !== 'inheritance') throw new ProtocolError('WRONG_SUBJECT', 'the claim reports no death');
    return confirmation;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'death-confirmation'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
