import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import { ClaimRepository } from '../claim.repository.js';
import { CheckUpClaimsService } from './check-up-claims.service.js';
import { ClaimFactsService } from './claim-facts.service.js';
import { ClaimSettlementService } from './claim-settlement.service.js';
import { ClaimStatusService } from './claim-status.service.js';
import { KeyNamesService } from './key-names.service.js';
import { KeyReportsService } from './key-reports.service.js';
import { OverriddenKeysService } from './overridden-keys.service.js';
import { OverrideQuorumService } from './override-quorum.service.js';
import { OverrideRecordService } from './override-record.service.js';
import { OwnerRecordService } from './owner-record.service.js';
import { RelatedItemsService } from './related-items.service.js';
import { ReleaseRepository } from './release.repository.js';

const EXPORTED = [
  ClaimFactsService,
  ClaimKindRegistry,
  ClaimNameRepository,
  ClaimRepository,
  ClaimSettlementService,
  ClaimStatusService,
  KeyNamesService,
  KeyReportsService,
  OverriddenKeysService,
  OverrideRecordService,
  OwnerRecordService,
  RelatedItemsService,
  ReleaseRepository,
];

/** Derives a claim's status from its statements, and keeps the stored status up to date. */
@Module({
  imports: [BackupsModule],
  providers: [...EXPORTED, CheckUpClaimsService, OverrideQuorumService],
  exports: EXPORTED,
})
export class ClaimStatusModule {}
