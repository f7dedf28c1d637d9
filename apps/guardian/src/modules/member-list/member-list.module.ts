import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { InvitesModule } from '../federation/invites/invites.module.js';
import { MemberListController } from './member-list.controller.js';
import { MemberListService } from './member-list.service.js';
import { MemberStoreService } from './member-store.service.js';
import { MemberRepository } from './member.repository.js';
import { ProtectionService } from './protection.service.js';
import { SlipService } from './slip.service.js';

/** The people whom this guardian has invited by name, and their slips. */
@Module({
  imports: [BackupsModule, InvitesModule],
  controllers: [MemberListController],
  providers: [MemberListService, MemberRepository, MemberStoreService, ProtectionService, SlipService],
  exports: [MemberListService],
})
export class MemberListModule {}
