import { Injectable } from '@nestjs/common';
import { verifyGuardianStatement, type Match, type ParsedStatement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../platform/database/index.js';
import { URGENT_CLAIM_TRAITS } from '../claims/claim-traits.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';

/** Accepts matches of backups to the deceased and of heirs to executors. Only each guardian's newest one counts. */
@Injectable()
@HandlesStatement({ type: 'match', ...URGENT_CLAIM_TRAITS, awaitedOn: 'claim', bounds: [{ per: 'claim', max: 32 }] })
export class MatchHandler implements StatementHandler<'match'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify(statement: ParsedStatement<'match'>): Promise<Match> {
    await this.claimStatus.getClaim(statement.body.claimId);
    const membership = await this.federation.current();
    const match = verifyGuardianStatement(statement, 'match', membership);
    membership.requireCurrent(match.by.configId);
    return match;
  }

  async apply(tx: Tx, { body }: Match): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
