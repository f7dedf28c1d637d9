import { Module } from '@nestjs/common';
import { QuorumReadService } from './quorum-read.service.js';
import { BackupCountService } from './backup-count.service.js';
import { CopyReportService } from './copy-report.service.js';
import { IdleRhythmService } from './idle-rhythm.service.js';
import { ParkedStatementRepository } from './parked-statement.repository.js';
import { ParkedStatementService } from './parked-statement.service.js';
import { PeerHoldingsService } from './peer-holdings.service.js';
import { PullService } from './pull.service.js';
import { PushService } from './push.service.js';
import { SharedStatementService } from './shared-statement.service.js';
import { StatementIntakeService } from './statement-intake.service.js';
import { ReplicationController } from './replication.controller.js';
import { ReplicationHorizonService } from './replication-horizon.service.js';
import { ReplicationLeaseService } from './replication-lease.service.js';
import { ReplicationWorker } from './replication.worker.js';

const EXPORTED = [
  BackupCountService,
  CopyReportService,
  ParkedStatementService,
  PullService,
  QuorumReadService,
  ReplicationLeaseService,
  StatementIntakeService,
];

/** Replicates statements between guardians (docs/protocol/replication.md). */
@Module({
  controllers: [ReplicationController],
  providers: [
    ...EXPORTED,
    ParkedStatementRepository,
    IdleRhythmService,
    PeerHoldingsService,
    PushService,
    SharedStatementService,
    ReplicationHorizonService,
    ReplicationWorker,
  ],
  exports: EXPORTED,
})
export class ReplicationModule {}
