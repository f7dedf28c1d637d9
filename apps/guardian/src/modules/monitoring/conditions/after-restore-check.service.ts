import { Injectable } from '@nestjs/common';
import { hasRecordGap, memoryOf } from '@wardkeep/protocol/internal';
import { FederationService } from '../../membership/federation.service.js';
import { LostRenewalService } from '../../repair/after-restore/lost-renewal.service.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';
import { findServedMembership } from './federation-check.service.js';

/** The decisions that wait for operators after several nodes were restored. */
@Injectable()
export class AfterRestoreCheckService implements ConditionCheck {
  constructor(
    private readonly federation: FederationService,
    private readonly renewals: LostRenewalService,
  ) {}

  async observe(): Promise<Observations> {
    const membership = await findServedMembership(this.federation);
    if (membership === null) return { 'releases-paused': null, 'renewals-lost': null };
    const { count } = await this.renewals.describe();
    return {
      'releases-paused': hasRecordGap(memoryOf(membership)) ? finding('This node may have forgotten a veto.') : null,
      'renewals-lost':
        count === 0 ? null : finding(`Backups with an intact older version: ${String(count)}.`, { count }),
    };
  }
}
