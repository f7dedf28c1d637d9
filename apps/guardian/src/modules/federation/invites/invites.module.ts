import { Module } from '@nestjs/common';
import { FirstCopiesService } from './first-copies.service.js';
import { InviteHandoverWorker } from './invite-handover.worker.js';
import { InviteHandler, InviteRevocationHandler } from './invite.handler.js';
import { InvitesController } from './invites.controller.js';
import { InvitesRepository } from './invites.repository.js';
import { InvitesService } from './invites.service.js';

/** Enrolment invites, and the copies that the first owner waits for. */
@Module({
  controllers: [InvitesController],
  providers: [
    FirstCopiesService,
    InviteHandler,
    InviteHandoverWorker,
    InviteRevocationHandler,
    InvitesRepository,
    InvitesService,
  ],
  exports: [FirstCopiesService, InvitesRepository, InvitesService],
})
export class InvitesModule {}
