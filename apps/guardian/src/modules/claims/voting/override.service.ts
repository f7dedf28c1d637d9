import { Injectable } from '@nestjs/common';
import type { OverrideRequest } from '@wardkeep/operator';
import {
  adoptableOverrides,
  backupIdField,
  currentSignatures,
  type DatedSignature,
  isDatedSignature,
  isReached,
  overrideDate,
  overrideDecision,
  type OverrideScope,
  type OwnerActions,
  signedDate,
  signingKeyField,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { requireAllowed } from '../../../platform/problem/index.js';
import { listCommits } from '../../backups/storage/commit-facts.js';
import { FederationService } from '../../membership/federation.service.js';
import { FeatureService } from '../../peers/feature.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { claimProblem } from '../claim-problems.js';
import { DocumentCheckService } from '../identity/document-check.service.js';
import { findApproval, type ClaimSnapshot, requireDecidable, type ItemSnapshot } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { DecisionService } from './decision.service.js';
import { OverrideRevocationService } from './override-revocation.service.js';
import { mayOverrideKey, planOverride, requireRoom, requireUpgraded, withinReach } from './own-overrides.js';

/** Fills in the key and the date from the recovery that a request adopts. */
function withAdopted({ adopts, ownerKey, since }: OverrideRequest, { overrides }: ItemSnapshot) {
  if (adopts === undefined) return { ownerKey, since };
  const adopted = adoptableOverrides(overrides).find(
    (each) => each.claimId === adopts && each.ownerKey === (ownerKey ?? each.ownerKey),
  );
  if (adopted === undefined) throw claimProblem('OVERRIDE_NOT_FOUND', 'that recovery has no override on this backup');
  return { ownerKey: adopted.ownerKey, since: since ?? adopted.since ?? undefined };
}

/** Signs this guardian's overrides of owner keys. The protocol's `overrideDecision` decides what may be overridden. */
@Injectable()
export class OverrideService {
  constructor(
    private readonly statements: StatementRepository,
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly claimStatus: ClaimStatusService,
    private readonly documents: DocumentCheckService,
    private readonly features: FeatureService,
    private readonly revocations: OverrideRevocationService,
    private readonly decisions: DecisionService,
  ) {}

  /**
   * Overrides an owner key that blocks a claim, on all the owner's items, after this guardian has verified the claimant again.
   * A later date than this guardian's last one asks to move the override, which takes q guardians.
   *
   * @param request - The backup, and the identity typed anew from the claimant's documents.
   * @throws ProblemError NOT_APPROVED_HERE, NOTHING_TO_OVERRIDE, BACKUP_NOT_FOUND, SINCE_INVALID,
   *   SINCE_AFTER_RENAMING, OVERRIDE_DATES_UNSUPPORTED, and as `VoteService.vote`
   */
  async override(claimId: StatementId, request: OverrideRequest, operator: OperatorCaller): Promise<void> {
    await this.readiness.ensure();
    await this.documents.requireIdentity(await this.claimStatus.getClaim(claimId), request);
    const lacking = await this.features.listLacking('datedOverrides');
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
      const dating = { ownerKey: scope.ownerKey, overrides: chosen.overrides, death: approval.statement.body.death };
      const { since, needsDatedType } = requireAllowed(
        overrideDate(asked.since, dating, this.clock.now()),
        claimProblem,
      );
      if (needsDatedType) requireUpgraded(lacking);
      const hasDate = currentSignatures(facts, membership).some(
        (each) => isDatedSignature(each) && each.ownerKey === scope.ownerKey,
      );
      if (since === undefined && hasDate && lacking.length === 0)
        throw claimProblem(
          'SINCE_INVALID',
          'a guardian has dated this override, so a signature without a date would not count',
        );
      // Heirs' `override` statements that already have a quorum are redated by more of their type.
      const isBegun =
        signed.some((each) => !isDatedSignature(each)) && chosen.overrides.some((each) => each.claimId === null);
      const isDated = since !== undefined && (needsDatedType || (lacking.length === 0 && !isBegun));
      // A date also covers what the thief has yet to do, so a theft can be reported before he acts.
      if (!isDated) requireAllowed(overrideDecision(await this.actsOf(tx, snapshot, scope, since)), claimProblem);
      const dateOf = (each: DatedSignature) => signedDate(each, facts.revocations, membership);
      const earlier = signed.filter((each) =>
        isDatedSignature(each)
          ? isDated && isReached(dateOf(each), since)
          : !isDated && each.statement.body.since === since,
      );
      const unsigned = scope.backupIds.filter((id) => earlier.every(({ backupId }) => backupId !== id));
      const missing = withinReach(snapshot, unsigned, chosen.backupId, since);
      requireRoom(facts.overrides.filter(({ guardian }) => guardian === index).length + missing.length);
      const ownerKey = signingKeyField.parse(scope.ownerKey);
      for (const backupId of missing.map((id) => backupIdField.parse(id))) {
        const about = { claimId, backupId, ownerKey };
        const statement = isDated
          ? await this.federation.sign('dated-override', { ...about, since })
          : await this.federation.sign('override', { ...about, ...(since !== undefined && { since }) });
        await this.decisions.record(tx, statement, operator, 'case.override', `${claimId} ${backupId}`);
      }
      const isLater = earlier
        .filter(isDatedSignature)
        .some((each) => each.backupId === chosen.backupId && dateOf(each) !== since);
      if (isLater) await this.revocations.sign(tx, snapshot, { ownerKey, since }, operator);
    });
  }

  /** Includes the key's statements about items outside the claim, because they are signs of life. */
  private async actsOf(
    reader: Reads,
    { backups, wills }: ClaimSnapshot,
    { ownerKey, backupIds }: OverrideScope,
    since = Infinity,
  ): Promise<OwnerActions> {
    const versions = [...backups, ...wills].filter(({ backupId }) => backupIds.includes(backupId));
    const about = { signer_key: ownerKey };
    // An enrolment after the date is a thief's sign of life, so its policy counts as an action.
    const enrolments = listCommits(await this.statements.list(reader, about, 'commit')).filter(
      ({ committedAt }) => committedAt <= since,
    );
    return {
      ownerKey,
      vetoedBy: versions.flatMap(({ vetoedBy }) => vetoedBy),
      acts: await this.statements.list(reader, about, ['policy', 'check-in', 'deletion', 'veto'], {
        limit: enrolments.length + 1,
      }),
      enrolledPolicies: new Set<string>(enrolments.map(({ policyId }) => policyId)),
      isReplaced: await this.isAnyReplaced(reader, versions),
    };
  }

  private async isAnyReplaced(reader: Reads, versions: readonly ItemSnapshot[]): Promise<boolean> {
    for (const { backupId, backupVersion } of versions) {
      const commits = listCommits(await this.statements.list(reader, { backup_id: backupId }, 'commit'));
      if (commits.some((commit) => commit.backupVersion > backupVersion)) return true;
    }
    return false;
  }
}
