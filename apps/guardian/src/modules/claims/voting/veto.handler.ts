import { Injectable } from '@nestjs/common';
import { ownerDecision, verifyVeto, type ParsedStatement, type VerifiedStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { requireAllowed } from '../../../platform/problem/index.js';
import { backupProblem } from '../../backups/storage/backup-problems.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { claimProblem } from '../claim-problems.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { ClaimScopeService } from './claim-scope.service.js';

/** Accepts owners' vetoes of any epoch, also after a release: the claim may still reach other backups, or take this one over. */
@Injectable()
@HandlesStatement({
  type: 'veto',
  ...URGENT_CLAIM_TRAITS,
  backupScope: 'to its claim',
  bounds: [{ per: 'claimed backup', max: 4 }],
})
export class VetoHandler implements StatementHandler<'veto'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly claimed: ClaimScopeService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify(statement: ParsedStatement<'veto'>): Promise<VerifiedStatement<'veto'>> {
    const { claimId, backupId, signer } = statement.body;
    const claim = await this.claimStatus.getClaim(claimId);
    const backup = await this.backups.findNewestCommitted(this.db, backupId);
    if (backup === null) throw claimProblem('BACKUP_NOT_FOUND', 'the veto refers to an unknown backup');
    await this.claimed.require(this.db, claim, backupId, { type: 'veto', signerKey: signer.key });
    // An overridden key may still veto, which counts if guardians revoke the override.
    const keys = { ownerKey: signer.key, ownerKeyInForce: backup.owner_key, overriddenAt: null };
    requireAllowed(ownerDecision(keys, 0), backupProblem);
    const { federationId } = await this.federation.current();
    return verifyVeto(statement, { federationId, claimId, backupId, ownerKey: backup.owner_key });
  }

  async apply(tx: Tx, { body }: VerifiedStatement<'veto'>): Promise<void> {
    // Each of thousands of planted backups can veto, and an update reads them all. No release goes by the stored status.
    if (await this.backups.isInCrowd(tx, body.backupId)) await this.settlement.settleLater(tx, body.claimId);
    else await this.settlement.settle(tx, body.claimId);
  }
}
