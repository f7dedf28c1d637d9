import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { MailModule } from '../notifications/mail/mail.module.js';
import { NotificationQueueModule } from '../notifications/queue/notification-queue.module.js';
import { ReleaseModule } from '../release/release.module.js';
import { RehearsalGateService } from './rehearsal-gate.service.js';
import { RehearsalMailService } from './rehearsal-mail.service.js';
import { RehearsalProofHandler } from './rehearsal-proof.handler.js';
import { RehearsalRecordService } from './rehearsal-record.service.js';
import { RehearsalTicketHandler } from './rehearsal-ticket.handler.js';
import { RehearsalController } from './rehearsal.controller.js';
import { RehearsalService } from './rehearsal.service.js';

/** Lets an owner test her memorable information without a claim. */
@Module({
  imports: [BackupsModule, MailModule, NotificationQueueModule, ReleaseModule],
  controllers: [RehearsalController],
  providers: [
    RehearsalGateService,
    RehearsalMailService,
    RehearsalProofHandler,
    RehearsalRecordService,
    RehearsalService,
    RehearsalTicketHandler,
  ],
})
export class RehearsalModule {}
