import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { ReplicationModule } from '../../replication/replication.module.js';
import { EvidenceModule } from '../evidence/evidence.module.js';
import { ClaimIdentityModule } from '../identity/claim-identity.module.js';
import { ClaimStatusModule } from '../status/claim-status.module.js';
import { ClaimErasureService } from './claim-erasure.service.js';
import { ClaimExpiryWorker } from './claim-expiry.worker.js';
import { ClosedVersionsService } from './closed-versions.service.js';
import { ErasureService } from './erasure.service.js';
import { ErasuresController } from './erasures.controller.js';
import { PlanErasureService } from './plan-erasure.service.js';
import { VersionErasureService } from './version-erasure.service.js';

/** Expiry of claims, and the erasure of personal data and of closed versions, which claims hold up. */
@Module({
  imports: [BackupsModule, ClaimIdentityModule, ClaimStatusModule, EvidenceModule, ReplicationModule],
  controllers: [ErasuresController],
  providers: [
    ClaimErasureService,
    ClaimExpiryWorker,
    ClosedVersionsService,
    ErasureService,
    PlanErasureService,
    VersionErasureService,
  ],
  exports: [ClaimExpiryWorker, ErasureService],
})
export class ClaimRetentionModule {}
