import { Injectable } from '@nestjs/common';
import type { GuardianStatement, ParsedStatement } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { backupProblem } from '../storage/backup-problems.js';
import { BackupRepository } from '../storage/backup.repository.js';

/** Handles a guardian's agreement to erase closed versions. Former guardians keep their keys, so only current ones are accepted. */
@Injectable()
@HandlesStatement({
  type: 'erasure',
  shared: true,
  urgent: false,
  event: 'cases',
  record: 'backup',
  bounds: [{ per: 'backup', max: 16, withinSeconds: 30 * 24 * 3600 }],
})
export class ErasureHandler implements StatementHandler<'erasure'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
  ) {}

  async verify(statement: ParsedStatement<'erasure'>): Promise<GuardianStatement<'erasure'>> {
    const verified = await this.federation.verify(statement, 'erasure');
    if ((await this.backups.listVersions(this.db, verified.body.backupId)).length === 0)
      throw backupProblem('BACKUP_NOT_FOUND', 'erasure is of a backup that this node does not know');
    return verified;
  }

  /** Erases nothing, because a peer may know of a claim. `ErasureService` decides after the next transfer of records. */
  apply(): Promise<void> {
    return Promise.resolve();
  }
}
