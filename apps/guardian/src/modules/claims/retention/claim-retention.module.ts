import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { ReplicationModule } from '../../replication/replication.module.js';
import { EvidenceModule } from '../evidence/evidence.module.js';
import { ClaimIdentityModule } from '../identity/claim-identity.module.js';
import { ClaimStatusModule } from '../status/claim-status.module.js';
import { ClaimErasureService } from './claim-erasure.service.js';
import { ClaimExpiryWorker } from './claim-expiry.worker.js';
import { PlanErasureService } from './plan-erasure.service.js';

/** Expiry of claims and erasure of personal data. */
@Module({
  imports: [BackupsModule, ClaimIdentityModule, ClaimStatusModule, EvidenceModule, ReplicationModule],
  providers: [ClaimErasureService, ClaimExpiryWorker, PlanErasureService],
  exports: [ClaimExpiryWorker],
})
export class ClaimRetentionModule {}
