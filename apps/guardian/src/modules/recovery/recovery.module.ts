import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimsModule } from '../claims/claims.module.js';
import { InheritanceModule } from '../inheritance/inheritance.module.js';
import { ReplicationModule } from '../replication/replication.module.js';
import { OwnerKeyHandler } from './owner-key.handler.js';
import { RecoveryClaimService } from './recovery-claim.service.js';
import { WillMatchHandler } from './will-match.handler.js';
import { WillOwnerKeyHandler } from './will-owner-key.handler.js';
import { WillService } from './will.service.js';

/** Recovery claims, by which owners regain their backups. */
@Module({
  imports: [BackupsModule, ClaimsModule, InheritanceModule, ReplicationModule],
  providers: [OwnerKeyHandler, RecoveryClaimService, WillMatchHandler, WillOwnerKeyHandler, WillService],
  exports: [WillService],
})
export class RecoveryModule {}
