import { Injectable } from '@nestjs/common';
import {
  verifyGuardianStatement,
  type GuardianStatement,
  type ParsedStatement,
  requireCurrentOrRestriction,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import {
  type AcceptContext,
  HandlesStatement,
  type StatementHandler,
  isFromPeer,
} from '../../statements/statement-handler.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimIdentityService } from '../identity/claim-identity.service.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';

/** Pauses of one claim by one guardian's key. Only the claim's first adds time; the others alert guardians again. */
export const MAX_PAUSES = 16;

/** Accepts a guardian's pause of a claim. */
@Injectable()
@HandlesStatement({ type: 'pause', ...URGENT_CLAIM_TRAITS, bounds: [{ per: 'claim', max: MAX_PAUSES }] })
export class PauseHandler implements StatementHandler<'pause'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
    private readonly identities: ClaimIdentityService,
  ) {}

  async verify(statement: ParsedStatement<'pause'>, { origin }: AcceptContext): Promise<GuardianStatement<'pause'>> {
    const { epoch } = await this.identities.bodyOf(await this.claimStatus.getClaim(statement.body.claimId));
    const membership = await this.federation.current();
    const pause = verifyGuardianStatement(statement, 'pause', membership);
    requireCurrentOrRestriction(pause, membership, { claimEpoch: epoch, isFromPeer: isFromPeer(origin) });
    return pause;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'pause'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
