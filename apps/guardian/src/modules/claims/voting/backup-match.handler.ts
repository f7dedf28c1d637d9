import { Injectable } from '@nestjs/common';
import { verifyGuardianStatement, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';

/** Accepts guardians' statements that a backup without a sentence belongs to the person whom a claim is about. */
@Injectable()
@HandlesStatement({
  type: 'backup-match',
  ...URGENT_CLAIM_TRAITS,
  awaitedOn: 'claim',
  bounds: [
    { per: 'claimed backup', max: 32 },
    { per: 'claim', max: 512 },
  ],
})
export class BackupMatchHandler implements StatementHandler<'backup-match'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify(statement: ParsedStatement<'backup-match'>): Promise<GuardianStatement<'backup-match'>> {
    await this.claimStatus.getClaim(statement.body.claimId);
    const membership = await this.federation.current();
    const match = verifyGuardianStatement(statement, 'backup-match', membership);
    membership.requireCurrent(match.by.configId);
    return match;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'backup-match'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
