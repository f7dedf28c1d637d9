import { Module } from '@nestjs/common';
import { EnrolmentModule } from '../../enrolment/enrolment.module.js';
import { MailModule } from '../../mail/mail.module.js';
import { RecordsModule } from '../../replication/records/records.module.js';
import { RecoveryModule } from '../../recovery/recovery.module.js';
import { ReshareModule } from '../../reshare/reshare.module.js';
import { SyncModule } from '../../sync/sync.module.js';
import { AntiEntropyWorker } from './anti-entropy.worker.js';
import { DamageChecks } from './damage-checks.js';
import { DamageRepair } from './damage-repair.js';
import { HealthAdminController } from './health-admin.controller.js';
import { HealthClient } from './health-client.js';
import { HealthPeerController } from './health-peer.controller.js';
import { HealthState } from './health-state.js';
import { HealthService } from './health.service.js';
import { HolderCensus } from './holder-census.js';
import { Inventory } from './inventory.js';
import { PolicyFetcher } from './policy-fetcher.js';
import { RepairProposal } from './repair-proposal.js';
import { RepairWorker } from './repair.worker.js';
import { ReplicaFetcher } from './replica-fetcher.js';
import { ScanBudget } from './scan-budget.js';
import { ScrubWorker } from './scrub.worker.js';
import { SharedIdRepository } from './shared-id.repository.js';
import { StatementReconciler } from './statement-reconciler.js';

const SCRUB = [DamageChecks, DamageRepair, PolicyFetcher, ReplicaFetcher, ScrubWorker];
const ANTI_ENTROPY = [AntiEntropyWorker, HolderCensus, Inventory, ScanBudget, SharedIdRepository, StatementReconciler];

/** Scrub, anti-entropy, and the refresh that restores missing shares (protocol.md §R). */
@Module({
  imports: [EnrolmentModule, MailModule, RecordsModule, RecoveryModule, ReshareModule, SyncModule],
  controllers: [HealthAdminController, HealthPeerController],
  providers: [...SCRUB, ...ANTI_ENTROPY, HealthClient, HealthService, HealthState, RepairProposal, RepairWorker],
})
export class HealthModule {}
