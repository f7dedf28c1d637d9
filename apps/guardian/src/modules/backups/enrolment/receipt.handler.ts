import { Injectable } from '@nestjs/common';
import { verifyReceipt, type ParsedStatement, type Receipt, type GuardianStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { AbsentParcelRepository } from '../storage/absent-parcel.repository.js';
import { backupProblem } from '../storage/backup-problems.js';
import { BackupRepository } from '../storage/backup.repository.js';
import { versionOf } from '../storage/commit-facts.js';
import { EpochPartRepository } from '../storage/epoch-part.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';

/** Handles peers' receipts of any epoch. A receipt cancels the delivery of the parcel stored for its signer. */
@Injectable()
@HandlesStatement({ type: 'receipt', shared: true, urgent: false, event: 'log', comesWithParcel: true, bounds: [] })
export class ReceiptHandler implements StatementHandler<'receipt'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly parcels: AbsentParcelRepository,
  ) {}

  async verify({ text, body }: ParsedStatement<'receipt'>): Promise<Receipt> {
    const [row, part] = await Promise.all([
      this.backups.find(this.db, body.manifestId),
      this.epochParts.find(this.db, body.manifestId, body.epoch),
    ]);
    if (row === null || part === null)
      throw backupProblem('BACKUP_NOT_FOUND', 'receipt is for a backup that this node does not know');
    return verifyReceipt(text, await this.federation.current(), versionOf(row, part));
  }

  async apply(tx: Tx, { body, by }: GuardianStatement<'receipt'>): Promise<void> {
    await this.parcels.drop(tx, body.manifestId, by.index);
  }
}
