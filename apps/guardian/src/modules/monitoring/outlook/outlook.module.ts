import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { FederationModule } from '../../federation/federation.module.js';
import { InvitesModule } from '../../federation/invites/invites.module.js';
import { MailModule } from '../../notifications/mail/mail.module.js';
import { HealthModule } from '../../repair/health.module.js';
import { ReplicationModule } from '../../replication/replication.module.js';
import { ReshareStateModule } from '../../reshare/state/reshare-state.module.js';
import { CopiesModule } from '../../share-files/copies/copies.module.js';
import { SurvivalModule } from '../../share-files/survival/survival.module.js';
import { HoldingsBoundsService } from './holdings-bounds.service.js';
import { OutlookController } from './outlook.controller.js';
import { OutlookService } from './outlook.service.js';
import { RestoreChecklistService } from './restore-checklist.service.js';
import { ShortfallsService } from './shortfalls.service.js';

/** Whether an owner can recover today, and the checklist after a restore. */
@Module({
  imports: [
    BackupsModule,
    CopiesModule,
    FederationModule,
    HealthModule,
    InvitesModule,
    MailModule,
    ReplicationModule,
    ReshareStateModule,
    SurvivalModule,
  ],
  controllers: [OutlookController],
  providers: [HoldingsBoundsService, OutlookService, RestoreChecklistService, ShortfallsService],
  exports: [RestoreChecklistService],
})
export class OutlookModule {}
