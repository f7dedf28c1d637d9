import { Injectable } from '@nestjs/common';
import { verifyReleaseRequest, type ParsedStatement, type VerifiedStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { GuessCounterRepository } from '../attempts/guess-counter.repository.js';
import { getExpectedClaimant } from './expected-claimant.js';

/** Accepts release requests sent to other guardians. Each proves a guess correct, so it is no failure here. */
@Injectable()
@HandlesStatement({
  type: 'release-request',
  shared: true,
  urgent: false,
  event: 'log',
  record: 'claim',
  backupScope: 'to every claim',
  bounds: [{ per: 'claim', max: 256 }],
})
export class ReleaseRequestHandler implements StatementHandler<'release-request'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly attempts: GuessCounterRepository,
  ) {}

  async verify(statement: ParsedStatement<'release-request'>): Promise<VerifiedStatement<'release-request'>> {
    const { claimId, manifestId } = statement.body;
    const claim = await this.claimStatus.getClaim(claimId);
    const claimant = getExpectedClaimant(claim, await this.backups.findCommitted(this.db, manifestId));
    const membership = await this.federation.current();
    return verifyReleaseRequest(statement, { membership, claimId, manifestId, ...claimant });
  }

  async apply(tx: Tx, { body }: VerifiedStatement<'release-request'>): Promise<void> {
    await this.attempts.addSuccess(tx, body.manifestId, body.path, body.attempt);
  }
}
