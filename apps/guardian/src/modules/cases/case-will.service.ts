import { Injectable } from '@nestjs/common';
import { type CaseWill, findNamingPolicy } from '@wardkeep/operator';
import { earliest, findPendingChange, type Plan, policiesForHeirs, willStatusOf } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { PlanService } from '../backups/policies/plan.service.js';
import { type ClaimSnapshot, findApproval, type WillSnapshot } from '../claims/status/claim-snapshot.js';
import { findUnsignedOverride } from '../claims/voting/own-overrides.js';
import { FederationService } from '../membership/federation.service.js';
import { ReleaseAnswerService } from '../release/release-answer.service.js';
import { contactOf, identityView, isContactAGround } from './identity-view.js';

const MATCHABLE: readonly CaseWill['status'][] = ['needs-backup', 'needs-meeting', 'vetoed', 'deleted'];

/** Builds the operators' view of the wills under a recovery. */
@Injectable()
export class CaseWillService {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly plans: PlanService,
    private readonly answers: ReleaseAnswerService,
  ) {}

  /** Empty before q approvals: anyone can open a claim, and a plan names other people. */
  async list(wills: readonly WillSnapshot[], snapshot: ClaimSnapshot): Promise<CaseWill[]> {
    if (snapshot.state.approvedAt === null) return [];
    return Promise.all(wills.map((will) => this.describe(will, snapshot)));
  }

  private async describe(will: WillSnapshot, snapshot: ClaimSnapshot): Promise<CaseWill> {
    const { backupId, backupVersion, enrolledAt, deletedAt, readyAt, overriddenAt, policies, matchedBy } = will;
    const { claim, membership, state } = snapshot;
    const now = this.clock.now();
    const applying = policiesForHeirs(policies, claim.opened_at);
    const plans = (await Promise.all(applying.map(({ id }) => this.plans.find(id)))).filter((plan) => plan !== null);
    // A thief of the device may have signed the newest plan, so operators see every one that applies.
    const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].filter((text) => text !== '');
    const joined = (texts: readonly string[]): string | null => distinct(texts).join(' / ') || null;
    const self = this.federation.findSelf(membership.current)?.index;
    const status = willStatusOf(state, will, now);
    const isUnmatched = self !== undefined && findApproval(snapshot, self) !== undefined && !matchedBy.includes(self);
    const guardians = membership.chain.flatMap(({ config }) => config.guardians);
    const refusal = await this.answers.findWillObstacle(snapshot, will);
    return {
      ...{ backupId, backupVersion, enrolledAt, deletedAt, readyAt, overriddenAt, status },
      ...(status === 'vetoed' && will.isDisputed && { isDisputed: true }),
      ...(refusal !== null && { refusal }),
      renamedAt: will.renamedAt,
      firstEnrolledAt: will.firstEnrolledAt,
      committedAt: will.row.committed_at,
      approvalsNeeded: will.state.approvalsNeeded,
      matchedBy: matchedBy.flatMap((index) => guardians.findLast((each) => each.index === index)?.name ?? []),
      mayMatch: isUnmatched && will.link !== 'backup' && MATCHABLE.includes(status),
      toOverride: self === undefined || will.takenBy !== null ? null : findUnsignedOverride(snapshot, will, self),
      contact: isContactAGround(snapshot, will, self) ? null : joined(plans.map(({ owner }) => contactOf(owner))),
      ...namedIn(plans, will, now),
      facts: joined(plans.map(({ facts }) => facts)),
      instruction: joined(plans.map(({ instruction }) => instruction)),
      changedAt: findPendingChange(policies, claim.opened_at)?.changedAt ?? null,
    };
  }
}

function namedIn(plans: readonly Plan[], { policies }: WillSnapshot, now: number): Pick<CaseWill, 'named' | 'namedAt'> {
  const dates = new Map<string, number | null>();
  const nameOfDigest = new Map<string, string>();
  for (const person of plans.flatMap(({ executors }) => executors)) {
    const { display } = identityView(person, now);
    if (display === null) continue;
    // A thief's plan can give his own name to an old digest, and must not lend him its date.
    if (!nameOfDigest.has(person.digest)) nameOfDigest.set(person.digest, display);
    const policy = nameOfDigest.get(person.digest) === display ? findNamingPolicy(policies, person.digest) : null;
    dates.set(display, earliest(dates.get(display), policy?.receivedAt));
  }
  return { named: [...dates.keys()], namedAt: [...dates.values()] };
}
