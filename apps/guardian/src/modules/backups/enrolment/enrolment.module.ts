import { Module } from '@nestjs/common';
import { InvitesModule } from '../../federation/invites/invites.module.js';
import { PoliciesModule } from '../policies/policies.module.js';
import { BackupRetentionModule } from '../retention/backup-retention.module.js';
import { BackupStorageModule } from '../storage/backup-storage.module.js';
import { AbsentParcelService } from './absent-parcel.service.js';
import { ParcelTurnService } from './parcel-turn.service.js';
import { BackupCopyService } from './backup-copy.service.js';
import { CheckUpService } from './check-up.service.js';
import { CommitHandler } from './commit.handler.js';
import { CommitService } from './commit.service.js';
import { EnrolmentController } from './enrolment.controller.js';
import { HoldingProofService } from './holding-proof.service.js';
import { InviteHoldService } from './invite-hold.service.js';
import { InviteTurnService } from './invite-turn.service.js';
import { OwnerClaimsRegistry } from './owner-claims.registry.js';
import { ReceiptHandler } from './receipt.handler.js';
import { StagingAdmissionService } from './staging-admission.service.js';
import { StagingService } from './staging.service.js';

const EXPORTED = [HoldingProofService, BackupCopyService, OwnerClaimsRegistry];

/** Two-phase enrolment (stage, commit), delivery to absent guardians, and check-ups. */
@Module({
  imports: [BackupRetentionModule, BackupStorageModule, InvitesModule, PoliciesModule],
  controllers: [EnrolmentController],
  providers: [
    ...EXPORTED,
    AbsentParcelService,
    ParcelTurnService,
    CheckUpService,
    CommitHandler,
    CommitService,
    InviteHoldService,
    InviteTurnService,
    ReceiptHandler,
    StagingAdmissionService,
    StagingService,
  ],
  exports: EXPORTED,
})
export class EnrolmentModule {}
