import { Injectable } from '@nestjs/common';
import { parseEnvelopeOf, stagingCutoffs, type BackupStatus } from '@wardkeep/protocol/internal';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { BackupContentService } from '../storage/backup-content.service.js';
import { BackupRepository, type DueRow } from '../storage/backup.repository.js';
import { DeletionService } from './deletion.service.js';
import { DueVersionsRepository } from './due-versions.repository.js';
import { OwnerRepository } from '../storage/owner.repository.js';
import { PlanKeyRepository } from '../policies/plan-key.repository.js';

/** Versions retired per transaction. */
const BATCH = 50;

/** Erases abandoned, superseded and deleted versions and refunds their quota. Attempt counters are never erased. */
@Injectable()
export class RetirementService {
  constructor(
    private readonly db: Database,
    private readonly backups: BackupRepository,
    private readonly due: DueVersionsRepository,
    private readonly content: BackupContentService,
    private readonly owners: OwnerRepository,
    private readonly statements: StatementRepository,
    private readonly planKeys: PlanKeyRepository,
    private readonly deletions: DeletionService,
  ) {}

  /** Erases a version's content and refunds its quota. Returns false if its status was not `from`. */
  async retire(tx: Tx, manifestId: string, from: BackupStatus, to: BackupStatus, now: number): Promise<boolean> {
    if (!(await this.backups.transition(tx, manifestId, from, to, now))) return false;
    await this.content.drop(tx, manifestId);
    const row = await this.backups.find(tx, manifestId);
    if (row === null) throw new Error('backup row disappeared during retirement');
    // Refund the key that enrolled the version, even if the backup has a new owner key.
    const { ownerKey } = parseEnvelopeOf(row.manifest, 'manifest').body.header;
    await this.owners.refund(tx, ownerKey, row.stored_bytes);
    // The backup can no longer be claimed, so its plans are erased too.
    if ((await this.backups.listLive(tx, row.backup_id)).length === 0) {
      await this.statements.dropAttachments(tx, { backup_id: row.backup_id }, ['policy']);
      await this.planKeys.dropOfBackup(tx, row.backup_id);
    }
    return true;
  }

  /** Retires a version as superseded or deleted. */
  async erase(tx: Tx, row: DueRow, now: number): Promise<boolean> {
    return this.retire(tx, row.manifest_id, row.status, await this.finalStatusOf(tx, row), now);
  }

  /** Retires every version that is due, and returns their number. */
  async sweep(now: number): Promise<number> {
    const { withoutReceipt, withReceipt } = stagingCutoffs(now);
    const forgotten = await this.retireAll(
      (reader) => this.due.listAbandoned(reader, withoutReceipt, withReceipt, BATCH),
      now,
    );
    return forgotten + (await this.retireAll((reader) => this.due.listDue(reader, now, BATCH), now));
  }

  private async retireAll(list: (reader: Reads) => Promise<readonly DueRow[]>, now: number): Promise<number> {
    let retired = 0;
    for (let found = BATCH; found === BATCH;) {
      // Check without the write lock first, then again inside the transaction.
      if ((await list(this.db)).length === 0) break;
      const outcomes = await this.db.write(async (tx) => {
        const done: boolean[] = [];
        for (const row of await list(tx)) {
          const isKept = row.status !== 'staged' && (await this.deletions.cancelUnfounded(tx, row));
          done.push(!isKept && (await this.erase(tx, row, now)));
        }
        return done;
      });
      found = outcomes.length;
      retired += outcomes.filter(Boolean).length;
    }
    return retired;
  }

  private async finalStatusOf(tx: Tx, row: DueRow): Promise<BackupStatus> {
    return row.status === 'staged' || (await this.backups.isReplaced(tx, row.backup_id, row.backup_version))
      ? 'superseded'
      : 'deleted';
  }
}
