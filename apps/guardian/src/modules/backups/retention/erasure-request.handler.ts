import { Injectable } from '@nestjs/common';
import type { ParsedStatement, VerifiedStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import {
  type AcceptContext,
  HandlesStatement,
  isFromPeer,
  type StatementHandler,
} from '../../statements/statement-handler.js';
import { OwnerRightsService } from '../policies/owner-rights.service.js';
import { OwnerStatementService } from '../policies/owner-statement.service.js';
import { backupProblem } from '../storage/backup-problems.js';
import { BackupRepository } from '../storage/backup.repository.js';

/** Handles an owner's request to erase closed versions. It is only shown to guardians, because the key may be stolen. */
@Injectable()
@HandlesStatement({
  type: 'erasure-request',
  shared: true,
  urgent: false,
  event: 'cases',
  record: 'backup',
  backupScope: 'to every claim',
  bounds: [{ per: 'backup', max: 16, withinSeconds: 30 * 24 * 3600 }],
})
export class ErasureRequestHandler implements StatementHandler<'erasure-request'> {
  constructor(
    private readonly db: Database,
    private readonly floor: VersionFloorService,
    private readonly ownerStatements: OwnerStatementService,
    private readonly rights: OwnerRightsService,
    private readonly backups: BackupRepository,
  ) {}

  /** A peer may deliver the request before the deletion that it follows, so only a client's must find a closed version. */
  async verify(
    request: ParsedStatement<'erasure-request'>,
    { origin }: AcceptContext,
  ): Promise<VerifiedStatement<'erasure-request'>> {
    const verified = await this.ownerStatements.verify(request);
    if (isFromPeer(origin)) return verified;
    const { backupId, upToVersion, signer } = request.body;
    await this.floor.ensure();
    await this.rights.requireUnreported(this.db, { ownerKey: signer.key, backupId });
    const rows = await this.backups.listLive(this.db, backupId);
    const meant = rows.filter((row) => row.status !== 'staged' && row.backup_version <= upToVersion);
    if (meant.length === 0 || meant.some((row) => row.delete_at === null))
      throw backupProblem('NOT_ERASABLE', 'only versions that were replaced or deleted can be erased');
    return verified;
  }

  apply(tx: Tx, request: VerifiedStatement<'erasure-request'>): Promise<void> {
    return this.ownerStatements.charge(tx, request);
  }
}
