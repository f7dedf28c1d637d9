import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimsModule } from '../claims/claims.module.js';
import { MailModule } from '../notifications/mail/mail.module.js';
import { RecordsModule } from '../records/records.module.js';
import { ReplicationModule } from '../replication/replication.module.js';
import { ReshareModule } from '../reshare/reshare.module.js';
import { AfterRestoreController } from './after-restore/after-restore.controller.js';
import { LostRenewalService } from './after-restore/lost-renewal.service.js';
import { AntiEntropyWorker } from './anti-entropy.worker.js';
import { ColumnCheckService } from './column-check.service.js';
import { DamageCheckService } from './damage-check.service.js';
import { DamageRepairWorker } from './damage-repair.worker.js';
import { HealthAdminController } from './health-admin.controller.js';
import { HealthPeerController } from './health-peer.controller.js';
import { HealthStateRepository } from './health-state.repository.js';
import { HealthClient } from './health.client.js';
import { HealthService } from './health.service.js';
import { HolderCensusService } from './holder-census.service.js';
import { InventoryService } from './inventory.service.js';
import { LossService } from './loss.service.js';
import { RepairProposalService } from './repair-proposal.service.js';
import { RepairWorker } from './repair.worker.js';
import { ReplicaRepairService } from './replica-repair.service.js';
import { ScanBudgetService } from './scan-budget.service.js';
import { ScrubWorker } from './scrub.worker.js';
import { SharedIdRepository } from './shared-id.repository.js';
import { StatementReconciliationService } from './statement-reconciliation.service.js';

const SCRUB = [ColumnCheckService, DamageCheckService, DamageRepairWorker, ReplicaRepairService, ScrubWorker];
const ANTI_ENTROPY = [
  AntiEntropyWorker,
  HolderCensusService,
  InventoryService,
  LossService,
  ScanBudgetService,
  SharedIdRepository,
  StatementReconciliationService,
];

/** Scrub, anti-entropy, and the refresh that restores missing shares (docs/protocol/replication.md). */
@Module({
  imports: [BackupsModule, MailModule, RecordsModule, ClaimsModule, ReshareModule, ReplicationModule],
  controllers: [AfterRestoreController, HealthAdminController, HealthPeerController],
  providers: [
    ...SCRUB,
    ...ANTI_ENTROPY,
    HealthClient,
    HealthService,
    HealthStateRepository,
    LostRenewalService,
    RepairProposalService,
    RepairWorker,
  ],
  exports: [HealthService, LostRenewalService, HolderCensusService, InventoryService],
})
export class HealthModule {}
