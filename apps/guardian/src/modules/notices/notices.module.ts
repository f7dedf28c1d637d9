import { Module } from '@nestjs/common';
import { EnrolmentModule } from '../enrolment/enrolment.module.js';
import { MailModule } from '../mail/mail.module.js';
import { RecoveryModule } from '../recovery/recovery.module.js';
import { DroppedNotices } from './dropped-notices.js';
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

/** Tells the people whom a claim, or news of a death, concerns. */
@Module({
  imports: [EnrolmentModule, MailModule, RecoveryModule],
  controllers: [PushController, WebhookController],
  providers: [
    DroppedNotices,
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
