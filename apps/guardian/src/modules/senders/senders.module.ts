import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimsModule } from '../claims/claims.module.js';
import { InvitesModule } from '../federation/invites/invites.module.js';
import { SenderService } from './sender.service.js';

/** Tells the rate limits which senders this node knows. */
@Module({ imports: [BackupsModule, ClaimsModule, InvitesModule], providers: [SenderService] })
export class SendersModule {}
