import { Injectable } from '@nestjs/common';
import {
  type ClaimQueryResponse,
  disputeOf,
  parseEnvelopeOf,
  willStatusOf,
  type ClaimedBackup,
  highestAttempt,
  suiteOfManifest,
} from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { PlanKeyService } from '../backups/policies/plan-key.service.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { changeAfterLossOf } from '../claims/status/changes-after-loss.js';
import type { BackupSnapshot, ClaimSnapshot, WillSnapshot } from '../claims/status/claim-snapshot.js';
import { CarriedPolicyService } from './carried-policy.service.js';
import { PathCommitmentsService } from './path-commitments.service.js';
import { ReleaseAnswerService } from './release-answer.service.js';
import { GuessCounterService } from './attempts/guess-counter.service.js';

type ReportedWill = NonNullable<ClaimQueryResponse['wills']>[number];

/** Describes backups and wills to a claimant. */
@Injectable()
export class ClaimedItemsService {
  constructor(
    private readonly db: Database,
    private readonly identities: ClaimIdentityService,
    private readonly commitments: PathCommitmentsService,
    private readonly policies: CarriedPolicyService,
    private readonly counters: GuessCounterService,
    private readonly planKeys: PlanKeyService,
    private readonly answers: ReleaseAnswerService,
  ) {}

  /** Omits a backup whose epoch part has not reached this node, since the client could not use it. */
  async describeBackup(backup: BackupSnapshot, snapshot: ClaimSnapshot, now: number): Promise<ClaimedBackup[]> {
    const { membership, claim, backups } = snapshot;
    const { row, on, deletedAt, voidDeletedAt, policies, disputedPolicies } = backup;
    // An undated override voids even the oldest version, which is the likeliest to be hers.
    const hasOlder = backups.some(
      (each) => each.backupId === backup.backupId && each.backupVersion < backup.backupVersion,
    );
    const contents = await this.commitments.find(this.db, row, on, membership);
    if (contents === null) return [];
    const counter = await this.counters.readOf(this.db, claim.claim_id, backup);
    const answer = await this.answers.find(snapshot, backup, now);
    // Owners and guardians must still see the release, but the claimant asks what she can open now.
    const state = answer.refusal === 'CLAIM_VETOED' ? { ...backup.state, status: 'vetoed' as const } : backup.state;
    return [
      {
        manifest: row.manifest,
        epochPart: contents.epochPart,
        policy: await this.policies.get(row, backup.policies, backup.closedPaths),
        status: state.status,
        ...answer,
        ...disputeOf([{ ...backup, state }], now),
        approvalsNeeded: state.approvalsNeeded,
        releasableAt: state.releasableAt,
        committedAt: row.committed_at ?? 0,
        ...(claim.kind === 'recovery' && deletedAt !== null && { deletedAt }),
        ...(claim.kind === 'recovery' && voidDeletedAt !== null && { voidDeletedAt }),
        ...(backup.byName?.doubt && { doubt: backup.byName.doubt }),
        ...(changeAfterLossOf(snapshot, backup.backupId)?.hasEarlier === true && { hasEarlier: true }),
        ...(backup.claimAgainAt !== null && { claimAgainAt: backup.claimAgainAt }),
        ...(backup.isOlder && { isOlder: true }),
        ...((backup.isSuspect || (backup.isVoid && hasOlder)) && { isVoid: true }),
        ...(claim.kind === 'recovery' && policies.length + disputedPolicies.length > 1 && { hasOtherPolicies: true }),
        lastAttempt: counter.last,
        limit: highestAttempt(counter),
      },
    ];
  }

  /** A recovery's claimant gets a will's conditions and plan only once she owns it. */
  async describeWills(
    wills: readonly WillSnapshot[],
    snapshot: ClaimSnapshot,
    now: number,
    kemKey: string | null,
  ): Promise<ReportedWill[]> {
    const found: ReportedWill[] = [];
    for (const will of wills) {
      const { backupId, manifestId, readyAt, row, state, takenBy, voidDeletedAt } = will;
      const status = willStatusOf(snapshot.state, will, now);
      found.push({
        ...{ backupId, manifestId, readyAt, approvalsNeeded: state.approvalsNeeded },
        status,
        ...(status === 'vetoed' && disputeOf([will], now)),
        ...(voidDeletedAt !== null && { voidDeletedAt }),
        committedAt: row.committed_at ?? 0,
        ...(takenBy === row.owner_key && (await this.describeOwned(will, snapshot, kemKey))),
      });
    }
    return found;
  }

  private async describeOwned(
    { row }: WillSnapshot,
    snapshot: ClaimSnapshot,
    kemKey: string | null,
  ): Promise<Pick<ReportedWill, 'owned'>> {
    // The key of a suite 2 plan is never sealed with X25519.
    if (kemKey === null && suiteOfManifest(row.manifest) === 'wardkeep-2') return {};
    const contents = await this.commitments.find(this.db, row, 'inheritance', snapshot.membership);
    if (contents === null) return {};
    const policy = (await this.policies.findPolicies([row])).get(row.manifest_id) ?? row.policy;
    const { id, body } = parseEnvelopeOf(policy, 'policy');
    const { sealingKey } = await this.identities.bodyOf(snapshot.claim);
    const sealedKey = body.signer.key === row.owner_key ? null : await this.planKeys.sealFor(id, kemKey ?? sealingKey);
    return {
      owned: { ownerKey: row.owner_key, manifest: row.manifest, epochPart: contents.epochPart, policy, sealedKey },
    };
  }
}
