import { Module, Global } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { ClaimNotifier } from '../../claims/claim-notifier.js';
import { ClaimsModule } from '../../claims/claims.module.js';
import { DeathNotifier } from '../../inheritance/death-notices/death-question.service.js';
import { InheritanceModule } from '../../inheritance/inheritance.module.js';
import { ReplicationModule } from '../../replication/replication.module.js';
import { AfterRestoreNotificationService } from './after-restore-notification.service.js';
import { CatchUpService } from './catch-up.service.js';
import { ClaimTopicService } from './claim-topic.service.js';
import { ClaimantQueueService } from './claimant-queue.service.js';
import { DeliveryResultService } from './delivery-result.service.js';
import { GuardianChangeRepository } from './guardian-change.repository.js';
import { GuardianChangeService } from './guardian-change.service.js';
import { NotificationQueueService } from './notification-queue.service.js';
import { NotificationRepository } from './notification.repository.js';
import { RecipientsService } from './recipients.service.js';
import { RejectedWarningsService } from './rejected-warnings.service.js';
import { TopicService } from './topic.service.js';
import { WindingDownNotificationService } from './winding-down-notification.service.js';

const EXPORTED = [
  CatchUpService,
  ClaimTopicService,
  ClaimantQueueService,
  DeliveryResultService,
  GuardianChangeRepository,
  GuardianChangeService,
  NotificationQueueService,
  NotificationRepository,
  RecipientsService,
  RejectedWarningsService,
  TopicService,
];

/**
 * Records events, finds their recipients and tracks deliveries, for all channels. Global, because lower layers inject
 * {@link ClaimNotifier} and {@link DeathNotifier}.
 */
@Global()
@Module({
  imports: [BackupsModule, ClaimsModule, InheritanceModule, ReplicationModule],
  providers: [
    ...EXPORTED,
    AfterRestoreNotificationService,
    WindingDownNotificationService,
    { provide: ClaimNotifier, useExisting: NotificationQueueService },
    { provide: DeathNotifier, useExisting: NotificationQueueService },
  ],
  exports: [...EXPORTED, ClaimNotifier, DeathNotifier],
})
export class NotificationQueueModule {}
