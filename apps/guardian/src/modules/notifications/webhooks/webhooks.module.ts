import { Module } from '@nestjs/common';
import { NotificationQueueModule } from '../queue/notification-queue.module.js';
import { WebhookSettingsRepository } from './webhook-settings.repository.js';
import { WebhookClient } from './webhook.client.js';
import { WebhookController } from './webhook.controller.js';
import { WebhookService } from './webhook.service.js';

/** The operators' webhook (docs/reference/webhooks.md). */
@Module({
  imports: [NotificationQueueModule],
  controllers: [WebhookController],
  providers: [WebhookClient, WebhookService, WebhookSettingsRepository],
  exports: [WebhookClient, WebhookSettingsRepository],
})
export class WebhooksModule {}
