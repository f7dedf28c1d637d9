import { Module } from '@nestjs/common';
import { PortalModule } from '../portal/portal.module.js';
import { InviteHandoverWorker } from './invite-handover.worker.js';
import { InviteHandler, InviteRevocationHandler } from './invite.handler.js';
import { InvitesController } from './invites.controller.js';
import { InvitesRepository } from './invites.repository.js';
import { InvitesService } from './invites.service.js';

/** Enrolment invites. */
@Module({
  imports: [PortalModule],
  controllers: [InvitesController],
  providers: [InviteHandler, InviteHandoverWorker, InviteRevocationHandler, InvitesRepository, InvitesService],
  exports: [InvitesRepository],
})
export class InvitesModule {}
