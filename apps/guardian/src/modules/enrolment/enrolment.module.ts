import { Module } from '@nestjs/common';
import { InvitesModule } from '../invites/invites.module.js';
import { AbsentParcelRepository } from './absent-parcel.repository.js';
import { AbsentParcels } from './absent-parcels.js';
import { BackupContent } from './backup-content.js';
import { BackupCopies } from './backup-copies.js';
import { BackupPartRepository } from './backup-part.repository.js';
import { BackupRetirement } from './backup-retirement.js';
import { BackupRepository } from './backup.repository.js';
import { CheckInHandler } from './check-in.handler.js';
import { CheckUpService } from './check-up.service.js';
import { CommitHandler } from './commit.handler.js';
import { CommitService } from './commit.service.js';
import { DamageMarks } from './damage-marks.js';
import { DeletionHandler } from './deletion.handler.js';
import { Deletions } from './deletions.js';
import { DeliveryController } from './delivery.controller.js';
import { DeliveryService } from './delivery.service.js';
import { DueVersionsRepository } from './due-versions.repository.js';
import { EnrolmentContents } from './enrolment-contents.js';
import { EnrolmentController } from './enrolment.controller.js';
import { EpochPartRepository } from './epoch-part.repository.js';
import { HoldingProofs } from './holding-proofs.js';
import { OwnerClaims } from './owner-claims.js';
import { OwnerKeyOverrideRepository } from './owner-key-override.repository.js';
import { OwnerMail } from './owner-mail.js';
import { OwnerRepository } from './owner.repository.js';
import { OwnerRights } from './owner-rights.js';
import { OwnerWord } from './owner-word.js';
import { PayloadRepository } from './payload.repository.js';
import { PendingHistories } from './pending-histories.js';
import { PlanKeyRepository } from './plan-key.repository.js';
import { PlanKeys } from './plan-keys.js';
import { PolicyChecks } from './policy-checks.js';
import { PolicyHandler } from './policy.handler.js';
import { PushSubscriptionRepository } from './push-subscription.repository.js';
import { Quotas } from './quotas.js';
import { ReceiptHandler } from './receipt.handler.js';
import { StagingPlace } from './staging-place.js';
import { StagingService } from './staging.service.js';
import { StoredPolicyRepository } from './stored-policy.repository.js';
import { StoredVersionRepository } from './stored-version.repository.js';
import { Sweeper } from './sweeper.js';
import { VersionChecks } from './version-checks.js';

const REPOSITORIES = [
  AbsentParcelRepository,
  BackupPartRepository,
  BackupRepository,
  EpochPartRepository,
  OwnerKeyOverrideRepository,
  OwnerRepository,
  PayloadRepository,
  PlanKeyRepository,
  PushSubscriptionRepository,
  StoredPolicyRepository,
  StoredVersionRepository,
];
const INTEGRITY = [DamageMarks, HoldingProofs, PolicyChecks, VersionChecks];
const FOR_TRANSFER = [BackupRetirement, Deletions, PendingHistories, Sweeper];
const HANDLERS = [CheckInHandler, CommitHandler, DeletionHandler, PolicyHandler, ReceiptHandler];

/** Enrolment, check-up, and the end of backups. */
@Module({
  imports: [InvitesModule],
  controllers: [EnrolmentController, DeliveryController],
  providers: [
    ...REPOSITORIES,
    ...HANDLERS,
    ...INTEGRITY,
    ...FOR_TRANSFER,
    AbsentParcels,
    BackupContent,
    BackupCopies,
    CheckUpService,
    CommitService,
    DeliveryService,
    DueVersionsRepository,
    EnrolmentContents,
    OwnerClaims,
    OwnerMail,
    OwnerRights,
    OwnerWord,
    PlanKeys,
    Quotas,
    StagingPlace,
    StagingService,
  ],
  exports: [...REPOSITORIES, ...INTEGRITY, ...FOR_TRANSFER, BackupCopies, OwnerClaims, OwnerMail, PlanKeys],
})
export class EnrolmentModule {}
