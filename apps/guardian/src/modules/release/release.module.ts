import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimsModule } from '../claims/claims.module.js';
import { InheritanceModule } from '../inheritance/inheritance.module.js';
import { ReplicationModule } from '../replication/replication.module.js';
import { AttemptCheckService } from './attempts/attempt-check.service.js';
import { AttemptsController } from './attempts/attempts.controller.js';
import { EvaluationService } from './attempts/evaluation.service.js';
import { GuessCounterRepository } from './attempts/guess-counter.repository.js';
import { GuessCounterService } from './attempts/guess-counter.service.js';
import { OprfService } from './attempts/oprf.service.js';
import { TicketHandler } from './attempts/ticket.handler.js';
import { TicketService } from './attempts/ticket.service.js';
import { UnlockHandler } from './attempts/unlock.handler.js';
import { UnlockService } from './attempts/unlock.service.js';
import { CarriedPolicyService } from './carried-policy.service.js';
import { ClaimQueryController } from './claim-query.controller.js';
import { ClaimQueryService } from './claim-query.service.js';
import { ClaimedItemsService } from './claimed-items.service.js';
import { EstateRecordController } from './estate/estate-record.controller.js';
import { EstateRecordService } from './estate/estate-record.service.js';
import { EstateReleasesService } from './estate/estate-releases.service.js';
import { HeldPartsService } from './held-parts.service.js';
import { PathCommitmentsService } from './path-commitments.service.js';
import { RecoveredItemsService } from './recovered-items.service.js';
import { ReleaseAnswerService } from './release-answer.service.js';
import { ReleaseGateService } from './release-gate.service.js';
import { ReleaseRequestHandler } from './shares/release-request.handler.js';
import { ReleaseHandler } from './shares/release.handler.js';
import { ReleaseService } from './shares/release.service.js';
import { ReleasesController } from './shares/releases.controller.js';
import { UnavailableBackupsService } from './unavailable-backups.service.js';

/** Everything after approval: guesses at the memorable information, and the release of parts. */
@Module({
  imports: [BackupsModule, ClaimsModule, InheritanceModule, ReplicationModule],
  controllers: [AttemptsController, ClaimQueryController, EstateRecordController, ReleasesController],
  providers: [
    GuessCounterService,
    UnavailableBackupsService,
    UnlockService,
    AttemptCheckService,
    CarriedPolicyService,
    RecoveredItemsService,
    ClaimQueryService,
    EstateRecordService,
    EstateReleasesService,
    ClaimedItemsService,
    EvaluationService,
    GuessCounterRepository,
    HeldPartsService,
    OprfService,
    PathCommitmentsService,
    ReleaseAnswerService,
    ReleaseGateService,
    ReleaseHandler,
    ReleaseRequestHandler,
    ReleaseService,
    TicketHandler,
    TicketService,
    UnlockHandler,
  ],
  exports: [GuessCounterService, OprfService, PathCommitmentsService, ReleaseAnswerService, UnlockService],
})
export class ReleaseModule {}
