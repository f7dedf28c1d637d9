import { Injectable } from '@nestjs/common';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { ClaimSettlementService } from '../../claims/status/claim-settlement.service.js';
import { NotificationRepository, type Notification } from './notification.repository.js';
import { OwnerNotificationRepository } from '../../inheritance/owner-notification.repository.js';
import type { Topic } from './topic.js';

/** Records the outcome of a mail or push delivery. */
@Injectable()
export class DeliveryResultService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly settling: ClaimSettlementService,
    private readonly notifications: NotificationRepository,
    private readonly ownerNotices: OwnerNotificationRepository,
  ) {}

  /** Reaching the owner re-evaluates the claim, because heirs wait twice as long if the owner was not reached. */
  async recordSent(
    notification: Notification & { readonly recipient: string },
    { kind, backups }: Topic,
    reached: 'owner' | 'others',
    now = this.clock.now(),
  ): Promise<void> {
    const { subjectId, event, recipient } = notification;
    // An item that left the topic while the message was queued is not covered by it.
    const backupIds = backups.map((row) => row.backup_id);
    if (backupIds.length === 0) return;
    await this.database.write(async (tx) => {
      await this.notifications.saveResult(tx, { ...notification, backupIds }, recipient, { sent_at: now });
      if (event !== 'certified' || reached !== 'owner' || kind !== 'inheritance') return;
      for (const backupId of backupIds) await this.ownerNotices.insert(tx, subjectId, backupId, now);
      await this.settling.settle(tx, subjectId);
    });
  }

  /** Records a permanent rejection. */
  async recordRejected(notification: Notification & { readonly recipient: string }, refusal: string): Promise<void> {
    const result = { refusal: refusal.slice(0, 200) };
    await this.database.write((tx) => this.notifications.saveResult(tx, notification, notification.recipient, result));
  }
}
