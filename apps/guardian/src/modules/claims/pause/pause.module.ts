import { Module } from '@nestjs/common';
import { ClaimIdentityModule } from '../identity/claim-identity.module.js';
import { ClaimStatusModule } from '../status/claim-status.module.js';
import { DismissalService } from './dismissal.service.js';
import { OwnerPauseService } from './owner-pause.service.js';
import { PauseLinkService } from './pause-link.service.js';
import { PauseController } from './pause.controller.js';
import { PauseHandler } from './pause.handler.js';
import { PauseService } from './pause.service.js';

/** Lets an owner without a key pause a claim, by the link in a warning or through an operator. */
@Module({
  imports: [ClaimIdentityModule, ClaimStatusModule],
  controllers: [PauseController],
  providers: [DismissalService, OwnerPauseService, PauseHandler, PauseLinkService, PauseService],
  exports: [DismissalService, PauseLinkService, PauseService],
})
export class PauseModule {}
