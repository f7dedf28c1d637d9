import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { Database } from '../../platform/database/database.js';
import { ClaimNews } from '../recovery/standing/claim-news.js';
import { NoticeRepository } from '../recovery/standing/notice.repository.js';

/**
 * Queues the notices again that an earlier release gave up after any SMTP 5xx. Only those that are still true are sent, and only to the
 * recipients who missed them.
 */
@Injectable()
export class DroppedNotices implements OnApplicationBootstrap {
  constructor(
    private readonly database: Database,
    private readonly notices: NoticeRepository,
    private readonly news: ClaimNews,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    for (const { subject_id: subjectId, event } of await this.notices.listDropped(this.database)) {
      await this.database.write(async (tx) => {
        await this.notices.forgetDropped(tx, subjectId, event);
        const events = await this.notices.listEvents(tx, subjectId);
        const backupIds = events.filter((row) => row.event === event).map((row) => row.backup_id);
        await this.news.enqueue(tx, { subjectId, event, backupIds, reminder: null });
      });
    }
  }
}
