import { Module } from '@nestjs/common';
import { AuthModule } from '../../auth/auth.module.js';
import { BackupsModule } from '../../backups/backups.module.js';
import { MailModule } from '../../notifications/mail/mail.module.js';
import { HealthModule } from '../../repair/health.module.js';
import { ReplicationModule } from '../../replication/replication.module.js';
import { ShareFilesModule } from '../share-files.module.js';
import { CoverageModule } from '../survival/coverage.module.js';
import { CopiesController } from './copies.controller.js';
import { CopiesRepository } from './copies.repository.js';
import { CopiesService } from './copies.service.js';
import { CopiesWorker } from './copies.worker.js';
import { CopyChangesService } from './copy-changes.service.js';
import { CopyEvidenceService } from './copy-evidence.service.js';
import { CopyFilesService } from './copy-files.service.js';
import { CopyInventoryService } from './copy-inventory.service.js';
import { DestinationService } from './destination.service.js';
import { ExposedLoginsService } from './exposed-logins.service.js';
import { StorageClient } from './storage.client.js';

/** Copies: share files that the node sends to its guardian's storage, and cannot read (docs/adr/copies.md). */
@Module({
  imports: [AuthModule, BackupsModule, CoverageModule, HealthModule, MailModule, ReplicationModule, ShareFilesModule],
  controllers: [CopiesController],
  providers: [
    CopiesRepository,
    CopiesService,
    CopiesWorker,
    CopyChangesService,
    CopyEvidenceService,
    CopyFilesService,
    CopyInventoryService,
    DestinationService,
    ExposedLoginsService,
    StorageClient,
  ],
  exports: [CopiesWorker, CopyInventoryService, ExposedLoginsService],
})
export class CopiesModule {}
