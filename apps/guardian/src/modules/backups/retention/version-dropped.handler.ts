import { Injectable } from '@nestjs/common';
import type { GuardianStatement, ParsedStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { type ApplyContext, HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { backupProblem } from '../storage/backup-problems.js';
import { BackupRepository } from '../storage/backup.repository.js';
import { DroppedVersionService } from './dropped-version.service.js';

/** Handles a guardian's statement that a commit came too late. Former guardians keep their keys, so only current ones count. */
@Injectable()
@HandlesStatement({
  type: 'version-dropped',
  shared: true,
  urgent: false,
  event: 'log',
  record: 'backup',
  bounds: [{ per: 'backup', max: 16 }],
})
export class VersionDroppedHandler implements StatementHandler<'version-dropped'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly dropped: DroppedVersionService,
  ) {}

  async verify(statement: ParsedStatement<'version-dropped'>): Promise<GuardianStatement<'version-dropped'>> {
    const verified = await this.federation.verify(statement, 'version-dropped');
    if ((await this.backups.listVersions(this.db, verified.body.backupId)).length === 0)
      throw backupProblem('BACKUP_NOT_FOUND', 'dropped version is of a backup that this node does not know');
    return verified;
  }

  apply(tx: Tx, { body }: GuardianStatement<'version-dropped'>, { receivedAt }: ApplyContext): Promise<void> {
    return this.dropped.disregardCommits(tx, body.backupId, receivedAt);
  }
}
