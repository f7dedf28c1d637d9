import { Injectable, type OnModuleInit } from '@nestjs/common';
import { Database } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { DroppedVersionService } from '../../backups/retention/dropped-version.service.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { ClaimExpiryWorker } from '../../claims/retention/claim-expiry.worker.js';
import { MemoryRepository } from '../../membership/memory.repository.js';
import { NotificationQueueService } from './notification-queue.service.js';

/** Owners notified per sweep, so that the new warning of a claim waits behind one batch and not behind every owner. */
const BATCH = 100;
/** No owner key has this form. */
const DONE = '.';

/** Tells owners that the guardians have restarted all waits, or have dropped a renewal. */
@Injectable()
export class AfterRestoreNotificationService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly memories: MemoryRepository,
    private readonly backups: BackupRepository,
    private readonly dropped: DroppedVersionService,
    private readonly queue: NotificationQueueService,
    private readonly expiry: ClaimExpiryWorker,
  ) {}

  onModuleInit(): void {
    this.expiry.onSweep(() => this.#notifyNext());
    this.dropped.onFallback((tx, backupId, manifestId) =>
      this.queue.notify(tx, {
        subjectId: `older/${manifestId}`,
        event: 'older',
        backupIds: [backupId],
        reminder: null,
      }),
    );
  }

  /** Resumes after the last owner notified. */
  async #notifyNext(): Promise<void> {
    const { notice } = await this.memories.get();
    if (notice === null) return;
    const name = `afresh-notified/${String(notice.at)}` as const;
    const after = (await this.settings.find(name)) ?? '';
    if (after === DONE) return;
    const owners = await this.backups.listOwners(this.db, after, BATCH);
    await this.db.write(async (tx) => {
      for (const owner of owners) {
        const own = (await this.backups.listOwned(tx, owner)).filter(({ status }) => status === 'committed');
        const backupIds = [...new Set(own.map((row) => row.backup_id))];
        // A subject for each owner, because a fan-out reads all earlier recipients of its subject.
        const about = { subjectId: `afresh/${owner}`, backupIds, restartedAt: notice.at };
        await this.queue.notify(tx, { ...about, event: 'afresh', reminder: null });
      }
      await this.settings.save(tx, name, owners[BATCH - 1] ?? DONE);
    });
  }
}
