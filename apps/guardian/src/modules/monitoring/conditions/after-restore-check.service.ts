import { Injectable } from '@nestjs/common';
import { type ConditionFinding, type GuardianReport, indexesIn } from '@wardkeep/operator';
import { hasRecordGap, type Membership, memoryOf } from '@wardkeep/protocol/internal';
import { FederationService } from '../../membership/federation.service.js';
import { GuardianStatesService } from '../../peers/guardian-states.service.js';
import { LostRenewalService } from '../../repair/after-restore/lost-renewal.service.js';
import { RestoreChecklistService } from '../outlook/restore-checklist.service.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';
import { findServedMembership } from './federation-check.service.js';

function findPause(membership: Membership, guardians: readonly GuardianReport[]): ConditionFinding | null {
  if (hasRecordGap(memoryOf(membership))) return finding('This node may have forgotten a veto.');
  const paused = indexesIn(guardians, 'paused');
  if (paused.length === 0 || membership.size.hasApprovalQuorum(indexesIn(guardians, 'ready'))) return null;
  const names = membership.current.guardians.filter((each) => paused.some((index) => index === each.index));
  const detail = `Too few guardians release. Still paused: ${names.map(({ name }) => name).join(', ')}.`;
  return finding(detail, { guardians: paused });
}

/** The decisions that wait for operators after several nodes were restored. */
@Injectable()
export class AfterRestoreCheckService implements ConditionCheck {
  constructor(
    private readonly federation: FederationService,
    private readonly renewals: LostRenewalService,
    private readonly states: GuardianStatesService,
    private readonly checklist: RestoreChecklistService,
  ) {}

  async observe(): Promise<Observations> {
    const membership = await findServedMembership(this.federation);
    if (membership === null) return { 'releases-paused': null, 'renewals-lost': null };
    const guardians = this.states.list(membership);
    // The checklist must end even if no operator looks at it.
    await this.checklist.update(membership, guardians);
    const { count } = await this.renewals.describe();
    return {
      'releases-paused': findPause(membership, guardians),
      'renewals-lost':
        count === 0 ? null : finding(`Backups with an intact older version: ${String(count)}.`, { count }),
    };
  }
}
