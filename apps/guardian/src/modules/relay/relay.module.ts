import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimIntakeModule } from '../claims/intake/claim-intake.module.js';
import { ClaimStatusModule } from '../claims/status/claim-status.module.js';
import { ReplicationModule } from '../replication/replication.module.js';
import { RelayController } from './relay.controller.js';
import { EarlyVetoService } from './early-veto.service.js';

/** The public endpoint for submitting signed statements. */
@Module({
  imports: [BackupsModule, ClaimIntakeModule, ClaimStatusModule, ReplicationModule],
  controllers: [RelayController],
  providers: [EarlyVetoService],
})
export class RelayModule {}
