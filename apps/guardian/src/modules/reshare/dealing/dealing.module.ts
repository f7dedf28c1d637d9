import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { ClaimsModule } from '../../claims/claims.module.js';
import { RecordsModule } from '../../records/records.module.js';
import { ReplicationModule } from '../../replication/replication.module.js';
import { ReshareStateModule } from '../state/reshare-state.module.js';
import { BackupFetchService } from './backup-fetch.service.js';
import { BackupMergeService } from './backup-merge.service.js';
import { BatchReaderService } from './batch-reader.service.js';
import { ComplaintService } from './complaint.service.js';
import { DealerService } from './dealer.service.js';
import { NewShareService } from './new-share.service.js';
import { PayloadClient } from './payload.client.js';
import { RecipientService } from './recipient.service.js';
import { RecordHandoverService } from './record-handover.service.js';

const EXPORTED = [
  BackupFetchService,
  BatchReaderService,
  ComplaintService,
  DealerService,
  PayloadClient,
  RecipientService,
  RecordHandoverService,
];

/** Verifiable secret redistribution, and the transfer of backups to new guardians. */
@Module({
  imports: [BackupsModule, ClaimsModule, RecordsModule, ReplicationModule, ReshareStateModule],
  providers: [...EXPORTED, BackupMergeService, NewShareService],
  exports: EXPORTED,
})
export class DealingModule {}
