import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { InvitesModule } from '../../federation/invites/invites.module.js';
import { MailModule } from '../../notifications/mail/mail.module.js';
import { ReplicationModule } from '../../replication/replication.module.js';
import { CopiesModule } from '../copies/copies.module.js';
import { ShareFilesModule } from '../share-files.module.js';
import { CoverageModule } from './coverage.module.js';
import { NewerFilesService } from './newer-files.service.js';
import { OldDatabasesService } from './old-databases.service.js';
import { OldFilesService } from './old-files.service.js';
import { PeerChangeService } from './peer-change.service.js';
import { SurvivalController } from './survival.controller.js';
import { SurvivalService } from './survival.service.js';
import { SurvivalWorker } from './survival.worker.js';

/** What the guardians' copies would open together, and the deletion of old ones (docs/protocol/share-files.md). */
@Module({
  imports: [
    BackupsModule,
    CopiesModule,
    CoverageModule,
    InvitesModule,
    MailModule,
    ReplicationModule,
    ShareFilesModule,
  ],
  controllers: [SurvivalController],
  providers: [
    NewerFilesService,
    OldDatabasesService,
    OldFilesService,
    PeerChangeService,
    SurvivalService,
    SurvivalWorker,
  ],
  exports: [NewerFilesService, OldFilesService, SurvivalService],
})
export class SurvivalModule {}
