import { Module, type Provider, type Type } from '@nestjs/common';
import { Keystore } from '../../../platform/keystore/index.js';
import { OutboxRepository } from '../../../platform/outbox/outbox.repository.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { AuthModule } from '../../auth/auth.module.js';
import { OperatorsRepository } from '../../auth/operators.repository.js';
import { BackupsModule } from '../../backups/backups.module.js';
import { HomeUpkeepModule } from '../../federation/app-home/home-upkeep.module.js';
import { HealthModule } from '../../repair/health.module.js';
import { MailFailureRepository } from '../../notifications/mail/mail-failure.repository.js';
import { MailQueueService } from '../../notifications/mail/mail-queue.service.js';
import { MailSettingsRepository } from '../../notifications/mail/mail-settings.repository.js';
import { MailModule } from '../../notifications/mail/mail.module.js';
import { SmtpClient } from '../../notifications/mail/smtp.client.js';
import { NtfySettingsRepository } from '../../notifications/ntfy/ntfy-settings.repository.js';
import { NtfyClient } from '../../notifications/ntfy/ntfy.client.js';
import { OperatorLanguageRepository } from '../../notifications/operator-language.repository.js';
import { WebhookSettingsRepository } from '../../notifications/webhooks/webhook-settings.repository.js';
import { WebhookClient } from '../../notifications/webhooks/webhook.client.js';
import { WebhooksModule } from '../../notifications/webhooks/webhooks.module.js';
import { ReshareStateModule } from '../../reshare/state/reshare-state.module.js';
import { CopiesModule } from '../../share-files/copies/copies.module.js';
import { ShareFilesModule } from '../../share-files/share-files.module.js';
import { CoverageModule } from '../../share-files/survival/coverage.module.js';
import { SurvivalModule } from '../../share-files/survival/survival.module.js';
import { OutlookModule } from '../outlook/outlook.module.js';
import { AfterRestoreCheckService } from './after-restore-check.service.js';
import { AlertChannelsService } from './alert-channels.service.js';
import { AlertKeystore } from './alert-secrets.js';
import { AlertSecretsWorker } from './alert-secrets.worker.js';
import { AlertService } from './alert.service.js';
import { CertificateCheckWorker } from './certificate-check.worker.js';
import { CertificateClient } from './certificate.client.js';
import { CONDITION_CHECKS, type ConditionCheck } from './condition-state.js';
import { ConditionStateRepository } from './condition-state.repository.js';
import { ConditionsController, SealedConditionsController } from './conditions.controller.js';
import { ConditionsService } from './conditions.service.js';
import { DeliveryCheckService } from './delivery-check.service.js';
import { DirectAlertWorker } from './direct-alert.worker.js';
import { FederationCheckService } from './federation-check.service.js';
import { HomeOutageService } from './home-outage.service.js';
import { MailLoginWorker } from './mail-login.worker.js';
import { MachineCheckService } from './machine-check.service.js';
import { StorageCheckService } from './storage-check.service.js';
import { SurvivalCheckService } from './survival-check.service.js';

/** The checks that need no key. */
const LOCAL_CHECKS = [MachineCheckService, CertificateCheckWorker];

const providersFor = (checks: Type<ConditionCheck>[]): Provider[] => [
  ...checks,
  { provide: CONDITION_CHECKS, useFactory: (...each: ConditionCheck[]) => each, inject: checks },
  AlertChannelsService,
  AlertService,
  CertificateClient,
  ConditionsService,
  ConditionStateRepository,
  DirectAlertWorker,
];

/** Health conditions and their alerts (docs/reference/conditions.md). */
@Module({
  imports: [
    AuthModule,
    BackupsModule,
    CopiesModule,
    CoverageModule,
    HealthModule,
    HomeUpkeepModule,
    MailModule,
    OutlookModule,
    ReshareStateModule,
    ShareFilesModule,
    SurvivalModule,
    WebhooksModule,
  ],
  controllers: [ConditionsController],
  providers: [
    ...providersFor([
      ...LOCAL_CHECKS,
      FederationCheckService,
      HomeOutageService,
      AfterRestoreCheckService,
      StorageCheckService,
      SurvivalCheckService,
      DeliveryCheckService,
    ]),
    AlertSecretsWorker,
    MailLoginWorker,
  ],
  exports: [ConditionsService],
})
export class ConditionsModule {}

/** The same on a sealed node. Its outbox has senders only for alerts, so every other message keeps waiting. */
@Module({
  controllers: [SealedConditionsController],
  providers: [
    ...providersFor(LOCAL_CHECKS),
    { provide: Keystore, useClass: AlertKeystore },
    MailFailureRepository,
    MailQueueService,
    MailSettingsRepository,
    NtfyClient,
    NtfySettingsRepository,
    OperatorLanguageRepository,
    OperatorsRepository,
    OutboxRepository,
    OutboxService,
    SmtpClient,
    WebhookClient,
    WebhookSettingsRepository,
  ],
  exports: [ConditionsService],
})
export class SealedConditionsModule {}
