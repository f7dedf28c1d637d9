import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { MailModule } from '../mail/mail.module.js';
import { NotificationQueueModule } from '../queue/notification-queue.module.js';
import { GuardianChangePushService } from './guardian-change-push.service.js';
import { PushSubscriptionRepository } from './push-subscription.repository.js';
import { PushClient } from './push.client.js';
import { PushController } from './push.controller.js';
import { VapidService } from './vapid.service.js';
import { WebPushService } from './web-push.service.js';

const EXPORTED = [GuardianChangePushService, PushSubscriptionRepository, WebPushService];

/** Web push to owners' browsers. */
@Module({
  imports: [BackupsModule, MailModule, NotificationQueueModule],
  controllers: [PushController],
  providers: [...EXPORTED, PushClient, VapidService],
  exports: EXPORTED,
})
export class WebPushModule {}
