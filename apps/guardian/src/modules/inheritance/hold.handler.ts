import { Injectable } from '@nestjs/common';
import {
  verifyGuardianStatement,
  type GuardianStatement,
  type ParsedStatement,
  requireCurrentOrRestriction,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../platform/database/index.js';
import { URGENT_CLAIM_TRAITS } from '../claims/claim-traits.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import {
  type AcceptContext,
  HandlesStatement,
  type StatementHandler,
  isFromPeer,
} from '../statements/statement-handler.js';

/** Accepts a guardian's request to delay a release by two weeks. */
@Injectable()
@HandlesStatement({ type: 'hold', ...URGENT_CLAIM_TRAITS, awaitedOn: 'claim', bounds: [] })
export class HoldHandler implements StatementHandler<'hold'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
    private readonly identities: ClaimIdentityService,
  ) {}

  async verify(statement: ParsedStatement<'hold'>, { origin }: AcceptContext): Promise<GuardianStatement<'hold'>> {
    const { epoch } = await this.identities.bodyOf(await this.claimStatus.getClaim(statement.body.claimId));
    const membership = await this.federation.current();
    const hold = verifyGuardianStatement(statement, 'hold', membership);
    requireCurrentOrRestriction(hold, membership, { claimEpoch: epoch, isFromPeer: isFromPeer(origin) });
    return hold;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'hold'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
