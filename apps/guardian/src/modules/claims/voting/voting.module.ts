import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { ClaimIdentityModule } from '../identity/claim-identity.module.js';
import { ClaimStatusModule } from '../status/claim-status.module.js';
import { BackupMatchHandler } from './backup-match.handler.js';
import { BackupMatchService } from './backup-match.service.js';
import { ClaimScopeService } from './claim-scope.service.js';
import { DecisionService } from './decision.service.js';
import { GroundsService } from './grounds.service.js';
import { OverrideRevocationHandler } from './override-revocation.handler.js';
import { OverrideRevocationService } from './override-revocation.service.js';
import { DatedOverrideHandler, OverrideHandler } from './override.handler.js';
import { OverrideService } from './override.service.js';
import { VetoHandler } from './veto.handler.js';
import { VoteHandler } from './vote.handler.js';
import { VoteService } from './vote.service.js';
import { VouchHandler } from './vouch.handler.js';
import { VouchWorker } from './vouch.worker.js';

/** Guardians' votes, vouches, matches and overrides, and owners' vetoes. */
@Module({
  imports: [BackupsModule, ClaimIdentityModule, ClaimStatusModule],
  providers: [
    BackupMatchHandler,
    BackupMatchService,
    DecisionService,
    GroundsService,
    OverrideService,
    VoteService,
    ClaimScopeService,
    OverrideHandler,
    DatedOverrideHandler,
    OverrideRevocationHandler,
    OverrideRevocationService,
    VetoHandler,
    VoteHandler,
    VouchHandler,
    VouchWorker,
  ],
  exports: [
    BackupMatchService,
    DecisionService,
    GroundsService,
    OverrideService,
    OverrideRevocationService,
    VoteService,
  ],
})
export class VotingModule {}
