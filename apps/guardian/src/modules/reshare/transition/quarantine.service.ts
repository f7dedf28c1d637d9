import { Injectable, Inject } from '@nestjs/common';
import type { SealedConfig } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { BackupPartRepository } from '../../backups/storage/backup-part.repository.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { EpochPartRepository } from '../../backups/storage/epoch-part.repository.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { NotificationQueueService } from '../../notifications/queue/notification-queue.service.js';

/** Handles the backups that a committed reshare did not transfer. */
@Injectable()
export class QuarantineService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly backups: BackupRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly parts: BackupPartRepository,
    private readonly pending: PendingRecordService,
    private readonly notifications: NotificationQueueService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Quarantines the committed versions that have no part in the new epoch, and notifies their owners: those left
   * behind, those whose old shards were unusable, and those that no freeze listed. Call it once this guardian has all
   * its new shares.
   */
  async quarantineLeftBehind({ epoch }: SealedConfig): Promise<void> {
    // Guardians erase at slightly different times, so others may have dealt a version that is erased here.
    for (const id of await this.epochParts.listErased(this.db, epoch))
      await this.db.write(async (tx) => {
        await this.parts.drop(tx, id);
        await this.epochParts.drop(tx, id);
      });
    const lost = await this.epochParts.listWithout(this.db, epoch);
    if (lost.length === 0) return;
    await this.db.write(async (tx) => {
      for (const id of lost) await this.backups.transition(tx, id, 'committed', 'quarantined', this.clock.now());
      for (const id of lost) await this.#followUp(tx, id, epoch);
    });
    this.log.warn({ epoch, backups: lost.length }, 'backups were left behind by the reshare');
  }

  async #followUp(tx: Tx, manifestId: string, epoch: number): Promise<void> {
    const row = await this.backups.find(tx, manifestId);
    if (row === null) return;
    // If its commit came only during the freeze, merging the record brings back the version before it.
    await this.pending.add(tx, { kind: 'backup', id: row.backup_id }, manifestId);
    const subjectId = `left-behind/${String(epoch)}`;
    await this.notifications.notify(tx, {
      subjectId,
      event: 'left-behind',
      backupIds: [row.backup_id],
      reminder: null,
    });
  }
}
