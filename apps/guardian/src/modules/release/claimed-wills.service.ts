import { Injectable } from '@nestjs/common';
import {
  type ClaimQueryResponse,
  LIMITS,
  parseEnvelopeOf,
  visibleWills,
  willStatusOf,
} from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { PlanKeyService } from '../backups/policies/plan-key.service.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import type { ClaimSnapshot, WillSnapshot } from '../claims/status/claim-snapshot.js';
import { FeatureService } from '../peers/feature.service.js';
import { CarriedPolicyService } from './carried-policy.service.js';
import { PathCommitmentsService } from './path-commitments.service.js';

type ReportedWill = NonNullable<ClaimQueryResponse['wills']>[number];

/** Describes wills to a recovery's claimant, who gets their conditions and plans only once she owns them. */
@Injectable()
export class ClaimedWillsService {
  constructor(
    private readonly db: Database,
    private readonly features: FeatureService,
    private readonly identities: ClaimIdentityService,
    private readonly commitments: PathCommitmentsService,
    private readonly policies: CarriedPolicyService,
    private readonly planKeys: PlanKeyService,
  ) {}

  async list(snapshot: ClaimSnapshot, now: number): Promise<ReportedWill[]> {
    const wills = visibleWills(snapshot.state, snapshot.wills, now).slice(0, LIMITS.backupsPerClaim);
    if (wills.length === 0) return [];
    const isSupported = (await this.features.listLacking('willTakeOver')).length === 0;
    const found: ReportedWill[] = [];
    for (const will of wills) {
      const { backupId, manifestId, readyAt, row, state, takenBy } = will;
      found.push({
        ...{ backupId, manifestId, readyAt, approvalsNeeded: state.approvalsNeeded },
        status: isSupported || takenBy !== null ? willStatusOf(snapshot.state, will, now) : 'unsupported',
        committedAt: row.committed_at ?? 0,
        ...(takenBy === row.owner_key && (await this.describeOwned(will, snapshot))),
      });
    }
    return found;
  }

  private async describeOwned({ row }: WillSnapshot, snapshot: ClaimSnapshot): Promise<Pick<ReportedWill, 'owned'>> {
    const contents = await this.commitments.find(this.db, row, 'inheritance', snapshot.membership);
    if (contents === null) return {};
    const policy = (await this.policies.findPolicies([row])).get(row.manifest_id) ?? row.policy;
    const { id, body } = parseEnvelopeOf(policy, 'policy');
    const { sealingKey } = await this.identities.bodyOf(snapshot.claim);
    const sealedKey = body.signer.key === row.owner_key ? null : await this.planKeys.sealFor(id, sealingKey);
    return { owned: { manifest: row.manifest, epochPart: contents.epochPart, policy, sealedKey } };
  }
}
