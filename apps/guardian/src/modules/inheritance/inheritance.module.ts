import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimsModule } from '../claims/claims.module.js';
import { BounceService } from './bounce.service.js';
import { CertifiedHandler } from './certified.handler.js';
import { DateOfDeathService } from './date-of-death.service.js';
import { DeathConfirmationHandler } from './death-confirmation.handler.js';
import { DeathConfirmationService } from './death-confirmation.service.js';
import { DeathNoticeRetentionService } from './death-notices/death-notice-retention.service.js';
import { DeathNoticeHandler } from './death-notices/death-notice.handler.js';
import { DeathNoticeRepository } from './death-notices/death-notice.repository.js';
import { DeathNoticeService } from './death-notices/death-notice.service.js';
import { DeathQuestionRepository } from './death-notices/death-question.repository.js';
import { DeathQuestionService } from './death-notices/death-question.service.js';
import { HoldHandler } from './hold.handler.js';
import { InheritanceClaimService } from './inheritance-claim.service.js';
import { InheritanceIdentityService } from './inheritance-identity.service.js';
import { JoinHandler } from './join.handler.js';
import { MatchHandler } from './match.handler.js';
import { MatchService } from './match.service.js';
import { NameConfirmationHandler } from './name-confirmation.handler.js';
import { NameConfirmationService } from './name-confirmation.service.js';
import { OwnerNotificationRepository } from './owner-notification.repository.js';
import { MeetingService } from './meeting.service.js';
import { OtherPersonService } from './other-person.service.js';
import { OtherPersonHandler } from './other-person.handler.js';

const EXPORTED = [
  BounceService,
  DateOfDeathService,
  DeathConfirmationService,
  DeathNoticeRepository,
  DeathNoticeService,
  DeathQuestionService,
  InheritanceIdentityService,
  MatchService,
  MeetingService,
  NameConfirmationService,
  OtherPersonService,
  OwnerNotificationRepository,
];

/** Inheritance claims and death notices. */
@Module({
  imports: [BackupsModule, ClaimsModule],
  providers: [
    ...EXPORTED,
    CertifiedHandler,
    DeathConfirmationHandler,
    DeathNoticeHandler,
    DeathNoticeRetentionService,
    DeathQuestionRepository,
    HoldHandler,
    InheritanceClaimService,
    JoinHandler,
    MatchHandler,
    NameConfirmationHandler,
    OtherPersonHandler,
  ],
  exports: EXPORTED,
})
export class InheritanceModule {}
