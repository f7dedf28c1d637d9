import { Module } from '@nestjs/common';
import { EnrolmentModule } from '../../enrolment/enrolment.module.js';
import { RecoveryModule } from '../../recovery/recovery.module.js';
import { SyncModule } from '../../sync/sync.module.js';
import { BackupRecords } from './backup-records.js';
import { ChangeScanner } from './change-scanner.js';
import { ClaimRecords } from './claim-records.js';
import { EvidenceTransfer } from './evidence-transfer.js';
import { RecordEntries } from './record-entries.js';
import { RecordLogRepository } from './record-log.repository.js';
import { RecordReports } from './record-reports.js';
import { RecordTransfer } from './record-transfer.js';
import { RecordWorker } from './record.worker.js';
import { RecordsController } from './records.controller.js';
import { ReportClient } from './report-client.js';
import { SourceClient } from './source-client.js';

const EXPORTED = [
  BackupRecords,
  ChangeScanner,
  EvidenceTransfer,
  RecordEntries,
  RecordReports,
  RecordTransfer,
  ReportClient,
  SourceClient,
];

/** Gives a guardian that joined, was restored or was offline everything that decisions read (protocol.md §9, "Records"). */
@Module({
  imports: [EnrolmentModule, RecoveryModule, SyncModule],
  controllers: [RecordsController],
  providers: [...EXPORTED, ClaimRecords, RecordLogRepository, RecordWorker],
  exports: EXPORTED,
})
export class RecordsModule {}
