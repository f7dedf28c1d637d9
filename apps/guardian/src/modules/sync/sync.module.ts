import { Module } from '@nestjs/common';
import { ClaimInquiry } from './claim-inquiry.js';
import { Holdings } from './holdings.js';
import { ParkedStatementRepository } from './parked-statement.repository.js';
import { ParkedStatements } from './parked-statements.js';
import { PullService } from './pull.service.js';
import { PushService } from './push.service.js';
import { SharedStatements } from './shared-statements.js';
import { StatementIntake } from './statement-intake.js';
import { SyncController } from './sync.controller.js';
import { SyncHorizon } from './sync-horizon.js';
import { SyncLease } from './sync-lease.js';
import { SyncService } from './sync.service.js';

/** Keeps the signed facts of all guardians the same (protocol.md §3). */
@Module({
  controllers: [SyncController],
  providers: [
    ClaimInquiry,
    Holdings,
    ParkedStatementRepository,
    ParkedStatements,
    PullService,
    PushService,
    SharedStatements,
    StatementIntake,
    SyncHorizon,
    SyncLease,
    SyncService,
  ],
  exports: [ClaimInquiry, Holdings, ParkedStatements, PullService, StatementIntake, SyncLease],
})
export class SyncModule {}
