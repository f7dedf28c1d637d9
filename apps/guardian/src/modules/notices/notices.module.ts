import { Module } from '@nestjs/common';
import { EnrolmentModule } from '../enrolment/enrolment.module.js';
import { MailModule } from '../mail/mail.module.js';
import { RecoveryModule } from '../recovery/recovery.module.js';
import { ChangeMail } from './change-mail.js';
import { ChangeNoticesController } from './change-notices.controller.js';
import { ChangeNoticesWorker } from './change-notices.worker.js';
import { ChangePush } from './change-push.js';
import { ChangeTurn } from './change-turn.js';
import { DroppedNotices } from './dropped-notices.js';
import { GuardianChangeRepository } from './guardian-change.repository.js';
import { GuardianChanges } from './guardian-changes.js';
import { MailCodes } from './mail-codes.js';
import { NewsTopics } from './news-topics.js';
import { NoticeMail } from './notice-mail.js';
import { NoticePush } from './notice-push.js';
import { NoticeResults } from './notice-results.js';
import { NoticeSpread } from './notice-spread.js';
import { PushController } from './push.controller.js';
import { VapidKeys } from './vapid-keys.js';
import { WebhookSettingsRepository } from './webhook-settings.repository.js';
import { WebhookController } from './webhook.controller.js';
import { WebhookService } from './webhook.service.js';

/** Tells the people whom a claim, news of a death or a change of guardians concerns. */
@Module({
  imports: [EnrolmentModule, MailModule, RecoveryModule],
  controllers: [ChangeNoticesController, PushController, WebhookController],
  providers: [
    ChangeMail,
    ChangeNoticesWorker,
    ChangePush,
    ChangeTurn,
    DroppedNotices,
    GuardianChangeRepository,
    GuardianChanges,
    MailCodes,
    NewsTopics,
    NoticeMail,
    NoticePush,
    NoticeResults,
    NoticeSpread,
    VapidKeys,
    WebhookService,
    WebhookSettingsRepository,
  ],
})
export class NoticesModule {}
