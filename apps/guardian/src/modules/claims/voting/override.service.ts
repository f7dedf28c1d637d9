import { Injectable } from '@nestjs/common';
import type { OverrideRequest } from '@wardkeep/operator';
import {
  correctedApproval,
  adoptableOverrides,
  backupIdField,
  type DatedSignature,
  findAgreedLoss,
  isDatedSignature,
  isReached,
  overrideDate,
  signedDate,
  signingKeyField,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { requireAllowed } from '../../../platform/problem/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { claimProblem } from '../claim-problems.js';
import { DocumentCheckService } from '../identity/document-check.service.js';
import { findApproval, requireDecidable, type ItemSnapshot } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { DecisionService } from './decision.service.js';
import { OverrideRevocationService } from './override-revocation.service.js';
import { mayOverrideKey, planOverride, requireRoom, withinReach } from './own-overrides.js';

/** Fills in the key and the date from the recovery that a request adopts. */
function withAdopted({ adopts, ownerKey, since }: OverrideRequest, { overrides }: ItemSnapshot) {
  if (adopts === undefined) return { ownerKey, since };
  const adopted = adoptableOverrides(overrides).find(
    (each) => each.claimId === adopts && each.ownerKey === (ownerKey ?? each.ownerKey),
  );
  if (adopted === undefined) throw claimProblem('OVERRIDE_NOT_FOUND', 'that recovery has no override on this backup');
  return { ownerKey: adopted.ownerKey, since: since ?? adopted.since ?? undefined };
}

/** Signs this guardian's overrides of owner keys. A date also covers what a thief has yet to do, so the key need not have acted. */
@Injectable()
export class OverrideService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly claimStatus: ClaimStatusService,
    private readonly documents: DocumentCheckService,
    private readonly floor: VersionFloorService,
    private readonly revocations: OverrideRevocationService,
    private readonly decisions: DecisionService,
  ) {}

  /**
   * Overrides an owner key that blocks a claim, on all the owner's items, after this guardian has verified the claimant again.
   * A later date than this guardian's last one asks to move the override, which takes q guardians.
   *
   * @param request - The backup, and the identity typed anew from the claimant's documents.
   * @throws ProblemError NOT_APPROVED_HERE, NOTHING_TO_OVERRIDE, BACKUP_NOT_FOUND, SINCE_INVALID,
   *   SINCE_AFTER_RENAMING, GUARDIAN_OUTDATED, and as `VoteService.vote`
   */
  async override(claimId: StatementId, request: OverrideRequest, operator: OperatorCaller): Promise<void> {
    await this.readiness.ensure();
    await this.documents.requireIdentity(await this.claimStatus.getClaim(claimId), request);
    await this.floor.ensure();
    await this.db.write(async (tx) => {
      const snapshot = await this.claimStatus.get(tx, claimId);
      const { membership, backups, wills, facts } = snapshot;
      requireDecidable(snapshot.claim, this.clock.now());
      const { index } = this.federation.self(membership);
      const approval = findApproval(snapshot, index);
      if (approval === undefined)
        throw claimProblem('NOT_APPROVED_HERE', 'approve the claim before overriding an owner key');
      const chosen = [...backups, ...wills].find(({ backupId }) => backupId === request.backupId);
      if (chosen === undefined) throw claimProblem('BACKUP_NOT_FOUND', 'the claimed identity has no such backup here');
      const asked = withAdopted(request, chosen);
      const { signed, ...scope } = planOverride(snapshot, chosen, index, asked.ownerKey);
      if (!mayOverrideKey(snapshot, chosen, scope.ownerKey))
        throw claimProblem('NOTHING_TO_OVERRIDE', 'this owner key neither holds the backup nor has vetoed the claim');
      const dating = {
        ownerKey: scope.ownerKey,
        overrides: chosen.overrides,
        lostAt: findAgreedLoss(chosen.record, scope.ownerKey, membership.size),
        death: correctedApproval(approval, snapshot.ballots).body.death,
      };
      const { since } = requireAllowed(overrideDate(asked.since, dating, this.clock.now()), claimProblem);
      const dateOf = (each: DatedSignature) => signedDate(each, facts, membership);
      const earlier = signed.filter(isDatedSignature).filter((each) => isReached(dateOf(each), since));
      const unsigned = scope.backupIds.filter((id) => earlier.every(({ backupId }) => backupId !== id));
      const missing = withinReach(snapshot, unsigned, chosen.backupId, since);
      requireRoom(facts.overrides.filter(({ guardian }) => guardian === index).length + missing.length);
      const ownerKey = signingKeyField.parse(scope.ownerKey);
      await this.decisions.renewApproval(tx, snapshot, operator);
      for (const backupId of missing.map((id) => backupIdField.parse(id))) {
        const body = { claimId, backupId, ownerKey, since, needsChoice: true } as const;
        const statement = await this.federation.sign('dated-override', body);
        await this.decisions.record(tx, statement, operator, 'case.override', `${claimId} ${backupId}`);
      }
      const isLater = earlier.some((each) => each.backupId === chosen.backupId && dateOf(each) !== since);
      if (isLater) await this.revocations.sign(tx, snapshot, { ownerKey, since }, operator);
    });
  }
}
