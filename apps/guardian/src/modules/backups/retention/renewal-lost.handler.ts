import { Injectable } from '@nestjs/common';
import type { GuardianStatement, ParsedStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { type ApplyContext, HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { backupProblem } from '../storage/backup-problems.js';
import { BackupRepository } from '../storage/backup.repository.js';
import { DroppedVersionService } from './dropped-version.service.js';

/** Handles a guardian's statement that it gives up a lost renewal. Former guardians keep their keys, so only current ones count. */
@Injectable()
@HandlesStatement({
  type: 'renewal-lost',
  shared: true,
  urgent: true,
  event: 'log',
  record: 'backup',
  bounds: [{ per: 'backup', max: 16 }],
})
export class RenewalLostHandler implements StatementHandler<'renewal-lost'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly dropped: DroppedVersionService,
  ) {}

  async verify(statement: ParsedStatement<'renewal-lost'>): Promise<GuardianStatement<'renewal-lost'>> {
    const verified = await this.federation.verify(statement, 'renewal-lost');
    if ((await this.backups.listVersions(this.db, verified.body.backupId)).length === 0)
      throw backupProblem('BACKUP_NOT_FOUND', 'lost renewal is of a backup that this node does not know');
    return verified;
  }

  apply(tx: Tx, { body }: GuardianStatement<'renewal-lost'>, { receivedAt }: ApplyContext): Promise<void> {
    return this.dropped.disregardCommits(tx, body.backupId, receivedAt);
  }
}
