import { Injectable } from '@nestjs/common';
import { verifyOverride, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { claimProblem } from '../claim-problems.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { ClaimScopeService } from './claim-scope.service.js';
import { OVERRIDES_PER_CLAIM } from './own-overrides.js';

/** Accepts overrides. Once q guardians re-verify the claimant and sign, an owner key loses its rights after a delay. */
@Injectable()
@HandlesStatement({
  type: 'override',
  ...URGENT_CLAIM_TRAITS,
  backupScope: 'to every claim',
  bounds: [
    { per: 'claim', max: OVERRIDES_PER_CLAIM },
    { per: 'backup', max: 64 },
  ],
})
export class OverrideHandler implements StatementHandler<'override'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly claimed: ClaimScopeService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify({ text, body }: ParsedStatement<'override'>): Promise<GuardianStatement<'override'>> {
    const claim = await this.claimStatus.getClaim(body.claimId);
    if ((await this.backups.findNewestCommitted(this.db, body.backupId)) === null) {
      throw claimProblem('BACKUP_NOT_FOUND', 'the override refers to an unknown backup');
    }
    await this.claimed.require(this.db, claim, body.backupId, { type: 'override', signerKey: body.signer.key });
    const membership = await this.federation.current();
    const { by, statement } = verifyOverride(text, membership);
    membership.requireCurrent(by.configId);
    return statement;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'override'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
