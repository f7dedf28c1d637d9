import { Injectable } from '@nestjs/common';
import {
  type GuardianStatement,
  type ParsedStatement,
  requireClaimedName,
  verifyGuardianStatement,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../platform/database/index.js';
import { URGENT_CLAIM_TRAITS } from '../claims/claim-traits.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';

/** Accepts confirmations of a deceased's names. One may arrive before the approval that makes it count. */
@Injectable()
@HandlesStatement({
  type: 'name-confirmation',
  ...URGENT_CLAIM_TRAITS,
  awaitedOn: 'claim',
  bounds: [{ per: 'claim', max: 8 }],
})
export class NameConfirmationHandler implements StatementHandler<'name-confirmation'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
    private readonly identities: ClaimIdentityService,
  ) {}

  async verify(statement: ParsedStatement<'name-confirmation'>): Promise<GuardianStatement<'name-confirmation'>> {
    const claim = await this.claimStatus.getClaim(statement.body.claimId);
    const membership = await this.federation.current();
    const confirmation = verifyGuardianStatement(statement, 'name-confirmation', membership);
    membership.requireCurrent(confirmation.by.configId);
    requireClaimedName(confirmation.body, await this.identities.bodyOf(claim));
    return confirmation;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'name-confirmation'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
