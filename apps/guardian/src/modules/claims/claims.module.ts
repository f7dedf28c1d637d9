import { Module } from '@nestjs/common';
import { EvidenceModule } from './evidence/evidence.module.js';
import { ClaimIdentityModule } from './identity/claim-identity.module.js';
import { ClaimIntakeModule } from './intake/claim-intake.module.js';
import { PauseModule } from './pause/pause.module.js';
import { ClaimRetentionModule } from './retention/claim-retention.module.js';
import { ClaimStatusModule } from './status/claim-status.module.js';
import { VotingModule } from './voting/voting.module.js';

const MODULES = [
  ClaimIdentityModule,
  ClaimIntakeModule,
  ClaimRetentionModule,
  ClaimStatusModule,
  EvidenceModule,
  PauseModule,
  VotingModule,
];

/** Everything that all kinds of claim share. Each kind plugs in through `ClaimKindRegistry`. */
@Module({ imports: MODULES, exports: MODULES })
export class ClaimsModule {}
