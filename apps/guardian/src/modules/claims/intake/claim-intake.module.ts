import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { EvidenceModule } from '../evidence/evidence.module.js';
import { ClaimIdentityModule } from '../identity/claim-identity.module.js';
import { ClaimStatusModule } from '../status/claim-status.module.js';
import { AdmissionCodeRepository } from './admission-code.repository.js';
import { AdmissionHandler } from './admission.handler.js';
import { ClaimAdmissionService } from './claim-admission.service.js';
import { ClaimIntakeService } from './claim-intake.service.js';
import { ClaimQuotaService } from './claim-quota.service.js';
import { ClaimHandler } from './claim.handler.js';
import { ClaimsController } from './claims.controller.js';
import { IntakeLimitService } from './intake-limit.service.js';
import { PracticeService } from './practice.service.js';
import { WithdrawHandler } from './withdraw.handler.js';

/** Opening, admitting and withdrawing claims. */
@Module({
  imports: [BackupsModule, ClaimIdentityModule, ClaimStatusModule, EvidenceModule],
  controllers: [ClaimsController],
  providers: [
    ClaimAdmissionService,
    IntakeLimitService,
    PracticeService,
    AdmissionCodeRepository,
    AdmissionHandler,
    ClaimHandler,
    ClaimIntakeService,
    ClaimQuotaService,
    WithdrawHandler,
  ],
  exports: [ClaimAdmissionService, ClaimIntakeService, IntakeLimitService, PracticeService],
})
export class ClaimIntakeModule {}
