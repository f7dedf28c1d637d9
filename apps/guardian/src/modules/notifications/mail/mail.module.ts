import { Module } from '@nestjs/common';
import { AuthModule } from '../../auth/auth.module.js';
import { BackupsModule } from '../../backups/backups.module.js';
import { CasesModule } from '../../cases/cases.module.js';
import { ClaimsModule } from '../../claims/claims.module.js';
import { ChangeCallsService } from '../calls/change-calls.service.js';
import { OwnerCallsController } from '../calls/owner-calls.controller.js';
import { OwnerCallsService } from '../calls/owner-calls.service.js';
import { NtfySettingsRepository } from '../ntfy/ntfy-settings.repository.js';
import { NtfyClient } from '../ntfy/ntfy.client.js';
import { NtfyController } from '../ntfy/ntfy.controller.js';
import { NtfyService } from '../ntfy/ntfy.service.js';
import { OperatorChannelsService } from '../operator-channels.service.js';
import { OperatorLanguageController } from '../operator-language.controller.js';
import { OperatorLanguageRepository } from '../operator-language.repository.js';
import { NotificationQueueModule } from '../queue/notification-queue.module.js';
import { NodeTaskRegistry } from '../tasks/node-task-registry.js';
import { ClaimMailController } from './claimant/claim-mail.controller.js';
import { ClaimantMailService } from './claimant/claimant-mail.service.js';
import { ClaimantTurnService } from './claimant/claimant-turn.service.js';
import { ClaimDeadlinesService } from './claimant/claim-deadlines.service.js';
import { DroppedMailService } from './dropped-mail.service.js';
import { GuardianChangeMailService } from './guardian-change-mail.service.js';
import { GuardianChangeController } from './guardian-change.controller.js';
import { MailFailureRepository } from './mail-failure.repository.js';
import { MailQueueService } from './mail-queue.service.js';
import { MailSenderService } from './mail-sender.service.js';
import { MailSettingsRepository } from './mail-settings.repository.js';
import { MailTurnService } from './mail-turn.service.js';
import { MailController } from './mail.controller.js';
import { MailService } from './mail.service.js';
import { NotificationMailService } from './notification-mail.service.js';
import { OperatorMailDeliveryService } from './operator-mail-delivery.service.js';
import { OperatorMailService } from './operator-mail.service.js';
import { AnnouncementMailService } from './announcements/announcement-mail.service.js';
import { HomeMailService } from './announcements/home-mail.service.js';
import { OwnerChangeScanService } from './announcements/owner-change-scan.service.js';
import { OwnerChangeService } from './announcements/owner-change.service.js';
import { MailContextService } from './mail-context.service.js';
import { SentMailController } from './single/sent-mail.controller.js';
import { SingleMailService } from './single/single-mail.service.js';
import { YearlyMailService } from './yearly/yearly-mail.service.js';
import { YearlyOffController } from './yearly/yearly-off.controller.js';
import { YearlyOffService } from './yearly/yearly-off.service.js';
import { SmtpClient } from './smtp.client.js';

/** Mail to owners, the people they named, and operators, who can get the same messages through ntfy, and warn owners by phone. */
@Module({
  imports: [AuthModule, BackupsModule, CasesModule, ClaimsModule, NotificationQueueModule],
  controllers: [
    ClaimMailController,
    MailController,
    GuardianChangeController,
    NtfyController,
    OperatorLanguageController,
    OwnerCallsController,
    SentMailController,
    YearlyOffController,
  ],
  providers: [
    ChangeCallsService,
    ClaimantMailService,
    ClaimantTurnService,
    ClaimDeadlinesService,
    DroppedMailService,
    GuardianChangeMailService,
    MailFailureRepository,
    MailQueueService,
    MailSenderService,
    MailService,
    MailSettingsRepository,
    MailTurnService,
    NotificationMailService,
    NodeTaskRegistry,
    NtfyClient,
    NtfyService,
    NtfySettingsRepository,
    OperatorChannelsService,
    OperatorLanguageRepository,
    OperatorMailDeliveryService,
    OperatorMailService,
    SmtpClient,
    AnnouncementMailService,
    HomeMailService,
    OwnerCallsService,
    OwnerChangeScanService,
    OwnerChangeService,
    MailContextService,
    SingleMailService,
    YearlyMailService,
    YearlyOffService,
  ],
  exports: [
    GuardianChangeMailService,
    MailFailureRepository,
    MailQueueService,
    MailSettingsRepository,
    MailTurnService,
    NodeTaskRegistry,
    NtfyClient,
    NtfySettingsRepository,
    OperatorLanguageRepository,
    OperatorMailService,
    SmtpClient,
  ],
})
export class MailModule {}
