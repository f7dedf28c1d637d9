import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { Database } from '../../../platform/database/index.js';
import { NotificationQueueService } from '../queue/notification-queue.service.js';
import { NotificationRepository } from '../queue/notification.repository.js';

/** Requeues messages that are stored as dropped after an SMTP 5xx or a push service's 406, if they still apply, for those who missed them. */
@Injectable()
export class DroppedMailService implements OnApplicationBootstrap {
  constructor(
    private readonly database: Database,
    private readonly notifications: NotificationRepository,
    private readonly queue: NotificationQueueService,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    for (const { subject_id: subjectId, event } of await this.notifications.listDropped(this.database)) {
      await this.database.write(async (tx) => {
        await this.notifications.forgetDropped(tx, subjectId, event);
        const events = await this.notifications.listEvents(tx, subjectId);
        const backupIds = events.filter((row) => row.event === event).map((row) => row.backup_id);
        await this.queue.enqueue(tx, { subjectId, event, backupIds, reminder: null });
      });
    }
  }
}
