import { Module } from '@nestjs/common';
import { EnrolmentModule } from '../enrolment/enrolment.module.js';
import { RecordsModule } from '../replication/records/records.module.js';
import { RecoveryModule } from '../recovery/recovery.module.js';
import { SyncModule } from '../sync/sync.module.js';
import { AbortedKeys } from './aborted-keys.js';
import { BackupFetcher } from './backup-fetcher.js';
import { BackupSources } from './backup-sources.js';
import { Carried } from './carried.js';
import { Complaints } from './complaints.js';
import { Conductor } from './conductor.js';
import { DamagedRows } from './damaged-rows.js';
import { ConsentController } from './consent.controller.js';
import { Consents } from './consents.js';
import { ReshareWaits } from './reshare-waits.js';
import { CommittedIdsRepository } from './committed-ids.repository.js';
import { Dealer } from './dealer.js';
import { Decider } from './decider.js';
import { DisputedEpochs } from './disputed-epochs.js';
import { InvitationController } from './invitation.controller.js';
import { Invitations } from './invitations.js';
import { Inviter } from './inviter.js';
import { KnownBackups } from './known-backups.js';
import { Misconducts } from './misconducts.js';
import { Mover } from './mover.js';
import { OwnWords } from './own-words.js';
import { PartsProgress } from './parts-progress.js';
import { Preparer } from './preparer.js';
import { Questions } from './questions.js';
import { Recipient } from './recipient.js';
import { RecordHandover } from './record-handover.js';
import { ReshareActionsService } from './reshare-actions.service.js';
import { ReshareAdminController } from './reshare-admin.controller.js';
import { ReshareBatchRepository } from './reshare-batch.repository.js';
import { ReshareContents } from './reshare-contents.js';
import { ReshareController } from './reshare.controller.js';
import { RESHARE_HANDLERS, ReshareProposalHandler } from './reshare.handlers.js';
import { ReshareProposals } from './reshare-proposals.js';
import { ReshareWorker } from './reshare.worker.js';
import { ReshareViews } from './reshare-views.js';
import { Reshares } from './reshares.js';
import { Seats } from './seats.js';
import { Stopper } from './stopper.js';

/** How a federation goes over into its next epoch, with all backups and without their owners. */
@Module({
  imports: [EnrolmentModule, RecordsModule, RecoveryModule, SyncModule],
  controllers: [ConsentController, InvitationController, ReshareAdminController, ReshareController],
  providers: [
    AbortedKeys,
    BackupFetcher,
    BackupSources,
    Carried,
    Complaints,
    Conductor,
    DamagedRows,
    Consents,
    ReshareWaits,
    CommittedIdsRepository,
    Dealer,
    Decider,
    DisputedEpochs,
    Invitations,
    Inviter,
    KnownBackups,
    Misconducts,
    Mover,
    OwnWords,
    PartsProgress,
    Preparer,
    Questions,
    Recipient,
    RecordHandover,
    ReshareActionsService,
    ReshareBatchRepository,
    ReshareContents,
    ReshareProposalHandler,
    ReshareProposals,
    ReshareViews,
    ReshareWorker,
    Reshares,
    Seats,
    Stopper,
    ...RESHARE_HANDLERS,
  ],
  exports: [BackupSources, ReshareProposals, Reshares],
})
export class ReshareModule {}
