import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimsModule } from '../claims/claims.module.js';
import { RecordsModule } from '../records/records.module.js';
import { ReplicationModule } from '../replication/replication.module.js';
import { ConsensusModule } from './consensus/consensus.module.js';
import { DealingModule } from './dealing/dealing.module.js';
import { ProposalModule } from './proposal/proposal.module.js';
import { ReshareStateModule } from './state/reshare-state.module.js';
import { TransitionModule } from './transition/transition.module.js';
import { ReshareActionsService } from './reshare-actions.service.js';
import { ReshareAdminController } from './reshare-admin.controller.js';
import { ReshareContentController } from './reshare-content.controller.js';
import { ResharePeerController } from './reshare-peer.controller.js';
import { ReshareViewService } from './reshare-view.service.js';
import { ReshareWaitService } from './reshare-wait.service.js';
import { ReshareWorker } from './reshare.worker.js';

/**
 * Moves a federation and all its backups to the next epoch, without the owners (docs/protocol/reshare.md).
 * {@link ReshareWorker} drives the phases: `proposal`, `dealing`, `consensus`, `transition`.
 *
 * What a newcomer trusts is listed in `transition/newcomer.service.ts`.
 */
@Module({
  imports: [
    BackupsModule,
    ClaimsModule,
    RecordsModule,
    ReplicationModule,
    ReshareStateModule,
    ProposalModule,
    DealingModule,
    ConsensusModule,
    TransitionModule,
  ],
  controllers: [ReshareContentController, ReshareAdminController, ResharePeerController],
  providers: [ReshareActionsService, ReshareViewService, ReshareWaitService, ReshareWorker],
  exports: [DealingModule, ProposalModule, ReshareStateModule, ReshareViewService, TransitionModule],
})
export class ReshareModule {}
