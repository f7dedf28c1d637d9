import { Injectable } from '@nestjs/common';
import {
  LIMITS,
  type ParsedStatement,
  ProtocolError,
  type VerifiedStatement,
  isCoveredBy,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import {
  type AcceptContext,
  HandlesStatement,
  isFromPeer,
  type StatementHandler,
} from '../../statements/statement-handler.js';
import { VersionColumnsService } from '../storage/version-columns.service.js';
import { OwnerRightsService } from '../policies/owner-rights.service.js';
import { OwnerStatementService } from '../policies/owner-statement.service.js';

/** Handles an owner's deletion. It only closes the backup, so that a stolen owner key cannot destroy it. */
@Injectable()
@HandlesStatement({
  type: 'deletion',
  shared: true,
  urgent: false,
  event: 'log',
  record: 'backup',
  backupScope: 'to every claim',
  bounds: [{ per: 'backup', max: 16, withinSeconds: LIMITS.ownerChangeSeconds }],
})
export class DeletionHandler implements StatementHandler<'deletion'> {
  constructor(
    private readonly db: Database,
    private readonly ownerStatements: OwnerStatementService,
    private readonly rights: OwnerRightsService,
    private readonly columns: VersionColumnsService,
  ) {}

  /**
   * Accepts an outdated deletion from a peer, which may relay it after the renewal that undid it. Rejects one from a
   * client, so that the owner is not told it took effect.
   */
  async verify(
    deletion: ParsedStatement<'deletion'>,
    { origin, receivedAt }: AcceptContext,
  ): Promise<VerifiedStatement<'deletion'>> {
    const verified = await this.ownerStatements.verify(deletion);
    const { backupId, issuedAt, signer } = deletion.body;
    if (isFromPeer(origin)) return verified;
    await this.rights.requireUnreported(this.db, { ownerKey: signer.key, backupId });
    const { item } = await this.columns.read(this.db, backupId);
    const [newest] = item.versions;
    if (newest !== undefined && !isCoveredBy(item, newest, { issuedAt, receivedAt }))
      throw new ProtocolError('CLOCK_SKEW', 'deletion is dated before the newest version of the backup');
    return verified;
  }

  async apply(tx: Tx, deletion: VerifiedStatement<'deletion'>): Promise<void> {
    await this.ownerStatements.charge(tx, deletion);
    await this.columns.refresh(tx, deletion.body.backupId);
  }
}
