import { Injectable } from '@nestjs/common';
import { verifyGuardianStatement, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol';
import type { Tx } from '../../../platform/database/database.js';
import { FederationService } from '../../federation-core/federation.service.js';
import { type AcceptContext, HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { ClaimIdentities } from './claim-identities.js';
import { ClaimSettling } from './claim-settling.js';
import { requireCurrentOrRestriction } from './past-epoch.js';
import { StandingService } from './standing.service.js';

/** Guardians' wishes for two more weeks. */
@Injectable()
@HandlesStatement({
  type: 'hold',
  shared: true,
  urgent: true,
  event: 'cases',
  record: 'claim',
  awaitedOn: 'claim',
  bounds: [],
})
export class HoldHandler implements StatementHandler<'hold'> {
  constructor(
    private readonly federation: FederationService,
    private readonly standing: StandingService,
    private readonly settling: ClaimSettling,
    private readonly identities: ClaimIdentities,
  ) {}

  async verify(statement: ParsedStatement<'hold'>, { origin }: AcceptContext): Promise<GuardianStatement<'hold'>> {
    const { epoch } = await this.identities.bodyOf(await this.standing.getClaim(statement.body.claimId));
    const membership = await this.federation.current();
    const hold = verifyGuardianStatement(statement, 'hold', membership);
    requireCurrentOrRestriction(hold, { membership, claimEpoch: epoch, origin });
    return hold;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'hold'>): Promise<void> {
    await this.settling.settle(tx, body.claimId);
  }
}
