import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimRetentionModule } from '../claims/retention/claim-retention.module.js';
import { FederationModule } from '../federation/federation.module.js';
import { MailModule } from '../notifications/mail/mail.module.js';
import { HealthModule } from '../repair/health.module.js';
import { ReplicationModule } from '../replication/replication.module.js';
import { ReshareModule } from '../reshare/reshare.module.js';
import { AllowanceService } from './allowance.service.js';
import { ConditionStateRepository } from './conditions/condition-state.repository.js';
import { NodeTasksService } from './node-tasks.service.js';
import { UsageRepository } from './usage.repository.js';
import { UsageService } from './usage.service.js';
import { MembersController } from './members.controller.js';

/** Usage statistics for operators, and the tasks that wait for them outside cases. */
@Module({
  imports: [
    BackupsModule,
    ClaimRetentionModule,
    FederationModule,
    HealthModule,
    MailModule,
    ReplicationModule,
    ReshareModule,
  ],
  controllers: [MembersController],
  providers: [AllowanceService, ConditionStateRepository, NodeTasksService, UsageRepository, UsageService],
})
export class MonitoringModule {}
