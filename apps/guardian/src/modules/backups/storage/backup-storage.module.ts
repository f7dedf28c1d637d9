import { Module } from '@nestjs/common';
import { InvitesModule } from '../../federation/invites/invites.module.js';
import { AbsentParcelRepository } from './absent-parcel.repository.js';
import { BackupContentService } from './backup-content.service.js';
import { BackupEpochService } from './backup-epoch.service.js';
import { BackupPartRepository } from './backup-part.repository.js';
import { BackupRepository } from './backup.repository.js';
import { CopyImportService } from './copy-import.service.js';
import { DamageMarkService } from './damage-mark.service.js';
import { EpochPartRepository } from './epoch-part.repository.js';
import { OwnerHistoryRepository } from './owner-history.repository.js';
import { OwnerRepository } from './owner.repository.js';
import { LostVersionRepository } from './lost-version.repository.js';
import { PayloadRepository } from './payload.repository.js';
import { PendingRecordService } from './pending-record.service.js';
import { QuotaService } from './quota.service.js';
import { RetainedVersionRepository } from './retained-version.repository.js';
import { StoredVersionRepository } from './stored-version.repository.js';
import { VersionColumnsService } from './version-columns.service.js';
import { VersionIntegrityService } from './version-integrity.service.js';
import { VersionInviteRepository } from './version-invite.repository.js';
import { VersionInviteService } from './version-invite.service.js';

const EXPORTED = [
  AbsentParcelRepository,
  BackupContentService,
  BackupPartRepository,
  BackupRepository,
  CopyImportService,
  DamageMarkService,
  EpochPartRepository,
  OwnerHistoryRepository,
  OwnerRepository,
  LostVersionRepository,
  PayloadRepository,
  PendingRecordService,
  QuotaService,
  RetainedVersionRepository,
  StoredVersionRepository,
  VersionColumnsService,
  VersionIntegrityService,
  VersionInviteRepository,
  VersionInviteService,
];

/** Stores backup versions with their shares and payloads, and accounts for quotas and damage. */
@Module({
  imports: [InvitesModule],
  providers: [...EXPORTED, BackupEpochService],
  exports: EXPORTED,
})
export class BackupStorageModule {}
