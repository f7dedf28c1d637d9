import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { NotificationQueueModule } from '../../notifications/queue/notification-queue.module.js';
import { DealingModule } from '../dealing/dealing.module.js';
import { ReshareStateModule } from '../state/reshare-state.module.js';
import { EpochErasureService } from './epoch-erasure.service.js';
import { InvitationController } from './invitation.controller.js';
import { InvitationService } from './invitation.service.js';
import { NewcomerService } from './newcomer.service.js';
import { QuarantineService } from './quarantine.service.js';
import { TransitionService } from './transition.service.js';

/** Joining a federation, entering the next epoch, and erasing the old one. */
@Module({
  imports: [BackupsModule, DealingModule, NotificationQueueModule, ReshareStateModule],
  controllers: [InvitationController],
  providers: [EpochErasureService, InvitationService, NewcomerService, QuarantineService, TransitionService],
  exports: [EpochErasureService, InvitationService, QuarantineService, TransitionService],
})
export class TransitionModule {}
