import { Injectable, type OnModuleInit } from '@nestjs/common';
import { LIMITS } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { ClaimExpiryWorker } from '../../claims/retention/claim-expiry.worker.js';
import { WindingDownService } from '../../federation/winding-down/winding-down.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { NotificationQueueService } from './notification-queue.service.js';
import { NotificationRepository } from './notification.repository.js';

const SUBJECT = 'winding-down';
/** Owners notified per transaction. */
const BATCH = 100;

/** Notifies owners of a wind-down, and after 60 days of silence also their executors and informed people. */
@Injectable()
export class WindingDownNotificationService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly windingDown: WindingDownService,
    private readonly backups: BackupRepository,
    private readonly queue: NotificationQueueService,
    private readonly notifications: NotificationRepository,
    private readonly expiry: ClaimExpiryWorker,
  ) {}

  onModuleInit(): void {
    this.expiry.onSweep(() => this.notifyDue());
  }

  async notifyDue(): Promise<void> {
    const membership = await this.federation.find();
    const since = membership === null ? null : await this.windingDown.findStart(membership);
    if (since === null) return;
    const age = this.clock.now() - since;
    await this.notifyAll('closing');
    // Owners who have signed anything since are filtered out at fan-out.
    if (age >= LIMITS.windingDownSilenceSeconds * 1000) await this.notifyAll('unheard');
    const isOver = age > (LIMITS.windingDownSilenceSeconds + LIMITS.keptSeconds) * 1000;
    if (isOver) await this.db.write((tx) => this.notifications.drop(tx, SUBJECT));
  }

  /** Resumes after the last owner notified. */
  private async notifyAll(event: 'closing' | 'unheard'): Promise<void> {
    for (;;) {
      const name = `winding-down/${event}` as const;
      const owners = await this.backups.listOwners(this.db, (await this.settings.find(name)) ?? '', BATCH);
      const last = owners.at(-1);
      if (last === undefined) return;
      await this.db.write(async (tx) => {
        for (const owner of owners) {
          const own = (await this.backups.listOwned(tx, owner)).filter(({ status }) => status === 'committed');
          const backupIds = [...new Set(own.map((row) => row.backup_id))];
          await this.queue.notify(tx, { subjectId: SUBJECT, event, backupIds, reminder: null });
        }
        await this.settings.save(tx, name, last);
      });
    }
  }
}
