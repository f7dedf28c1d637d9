import { Module } from '@nestjs/common';
import { PoliciesModule } from '../policies/policies.module.js';
import { BackupStorageModule } from '../storage/backup-storage.module.js';
import { DeletionHandler } from './deletion.handler.js';
import { DroppedVersionService } from './dropped-version.service.js';
import { DueVersionsRepository } from './due-versions.repository.js';
import { ErasureHandler } from './erasure.handler.js';
import { ErasureRequestHandler } from './erasure-request.handler.js';
import { HoldingsController } from './holdings.controller.js';
import { HoldingsService } from './holdings.service.js';
import { RenewalLostHandler } from './renewal-lost.handler.js';
import { RetirementService } from './retirement.service.js';
import { RetirementWorker } from './retirement.worker.js';
import { VersionDroppedHandler } from './version-dropped.handler.js';

const EXPORTED = [DroppedVersionService, DueVersionsRepository, HoldingsService, RetirementService, RetirementWorker];

/** The end of versions: closing, dropping and erasing them. */
@Module({
  imports: [BackupStorageModule, PoliciesModule],
  controllers: [HoldingsController],
  providers: [
    ...EXPORTED,
    DeletionHandler,
    ErasureHandler,
    ErasureRequestHandler,
    RenewalLostHandler,
    VersionDroppedHandler,
  ],
  exports: EXPORTED,
})
export class BackupRetentionModule {}
