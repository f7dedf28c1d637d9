import { Global, Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { OwnerChannels } from '../backups/enrolment/owner-channels.js';
import { ClaimIdentityModule } from '../claims/identity/claim-identity.module.js';
import { MailModule } from './mail/mail.module.js';
import { WebPushModule } from './push/push.module.js';
import { NotificationQueueModule } from './queue/notification-queue.module.js';
import { WebhooksModule } from './webhooks/webhooks.module.js';
import { FanOutService } from './fan-out.service.js';
import { GuardianChangeWorker } from './guardian-change.worker.js';
import { OwnerChannelsService } from './owner-channels.service.js';

/**
 * All notifications. An event is queued in the transaction that causes it (`queue`), expanded into one message per
 * recipient ({@link FanOutService}), and delivered by `mail`, `push` or `webhooks`.
 *
 * Global, because `backups`, a lower layer, injects {@link OwnerChannels}.
 */
@Global()
@Module({
  imports: [BackupsModule, ClaimIdentityModule, MailModule, NotificationQueueModule, WebhooksModule, WebPushModule],
  providers: [FanOutService, GuardianChangeWorker, { provide: OwnerChannels, useClass: OwnerChannelsService }],
  exports: [OwnerChannels],
})
export class NotificationsModule {}
