import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimsModule } from '../claims/claims.module.js';
import { InheritanceModule } from '../inheritance/inheritance.module.js';
import { ReleaseModule } from '../release/release.module.js';
import { ReplicationModule } from '../replication/replication.module.js';
import { BackupRecordService } from './backup-record.service.js';
import { ChangeScanService } from './change-scan.service.js';
import { ClaimRecordService } from './claim-record.service.js';
import { EvidenceTransferService } from './evidence-transfer.service.js';
import { MemoryService } from './memory.service.js';
import { RecordEntryService } from './record-entry.service.js';
import { RecordLogRepository } from './record-log.repository.js';
import { RecordReportService } from './record-report.service.js';
import { RecordTransferService } from './record-transfer.service.js';
import { RecordWorker } from './record.worker.js';
import { RecordsController } from './records.controller.js';
import { ReportClient } from './report.client.js';
import { SourceClient } from './source.client.js';
import { BackupEntryService } from './backup-entry.service.js';
import { LocalRecordService } from './local-record.service.js';

const EXPORTED = [
  BackupRecordService,
  ChangeScanService,
  EvidenceTransferService,
  MemoryService,
  RecordEntryService,
  RecordReportService,
  RecordTransferService,
  ReportClient,
  SourceClient,
];

/** Record transfer to a guardian that joined, was restored or was offline (docs/protocol/replication.md). */
@Module({
  imports: [BackupsModule, ClaimsModule, InheritanceModule, ReleaseModule, ReplicationModule],
  controllers: [RecordsController],
  providers: [
    ...EXPORTED,
    BackupEntryService,
    ClaimRecordService,
    LocalRecordService,
    RecordLogRepository,
    RecordWorker,
  ],
  exports: EXPORTED,
})
export class RecordsModule {}
