import { Injectable } from '@nestjs/common';
import {
  verifyGuardianStatement,
  type GuardianStatement,
  type Membership,
  type ParsedStatement,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { claimProblem } from '../../claims/claim-problems.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { ReleaseRepository } from '../../claims/status/release.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';

/** Stores releases of any epoch, as an audit record of which guardian released what under which certificate. */
@Injectable()
@HandlesStatement({
  type: 'release',
  shared: true,
  urgent: false,
  event: 'cases',
  record: 'claim',
  backupScope: 'to every claim',
  bounds: [
    { per: 'claim', max: 256 },
    { per: 'version', max: 256 },
  ],
})
export class ReleaseHandler implements StatementHandler<'release'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly releases: ReleaseRepository,
  ) {}

  async verify(statement: ParsedStatement<'release'>): Promise<GuardianStatement<'release'>> {
    const membership = await this.federation.current();
    const release = verifyGuardianStatement(statement, 'release', membership);
    if (this.isOwn(release, membership)) return release;
    const { claimId, manifestId } = release.body;
    await this.claimStatus.getClaim(claimId);
    if ((await this.backups.findManifest(this.db, manifestId)) === null)
      throw claimProblem('BACKUP_NOT_FOUND', 'the release refers to an unknown backup');
    return release;
  }

  async apply(tx: Tx, { id, by, body }: GuardianStatement<'release'>): Promise<void> {
    if (!this.isOwn({ by }, await this.federation.current())) return;
    // This guardian's own release: just signed, or from a peer's log after a restore.
    const { claimId, manifestId, path, issuedAt } = body;
    const row = { claim_id: claimId, manifest_id: manifestId, path, release_id: id, released_at: issuedAt };
    await this.releases.insert(tx, row);
  }

  private isOwn({ by }: Pick<GuardianStatement<'release'>, 'by'>, { current }: Membership): boolean {
    return this.federation.findSelf(current)?.index === by.index;
  }
}
