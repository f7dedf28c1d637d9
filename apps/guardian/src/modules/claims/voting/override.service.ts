import { Injectable } from '@nestjs/common';
import {
  overrideDecision,
  type OwnerActions,
  type StatementId,
  type OverrideRequest,
  signingKeyField,
  backupIdField,
  type OverrideScope,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { requireAllowed } from '../../../platform/problem/index.js';
import { listCommits } from '../../backups/storage/commit-facts.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import { claimProblem } from '../claim-problems.js';
import { DocumentCheckService } from '../identity/document-check.service.js';
import { findApproval, type ClaimSnapshot, requireDecidable, type ItemSnapshot } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { DecisionService } from './decision.service.js';
import { planOverride } from './own-overrides.js';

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
    private readonly kinds: ClaimKindRegistry,
    private readonly decisions: DecisionService,
  ) {}

  /**
   * Overrides an owner key that blocks a claim, on all the owner's items, after this guardian has verified the claimant again.
   *
   * @param request - The backup, and the identity typed anew from the claimant's documents.
   * @throws ProblemError NOT_APPROVED_HERE, NOTHING_TO_OVERRIDE, BACKUP_NOT_FOUND, SINCE_INVALID, and as
   *   `VoteService.vote`
   */
  async override(claimId: StatementId, request: OverrideRequest, operator: OperatorCaller): Promise<void> {
    await this.readiness.ensure();
    await this.documents.requireIdentity(await this.claimStatus.getClaim(claimId), request);
    const issuedAt = this.clock.now();
    await this.db.write(async (tx) => {
      const snapshot = await this.claimStatus.get(tx, claimId);
      const { membership, backups, wills } = snapshot;
      requireDecidable(snapshot.claim, issuedAt);
      const { index } = this.federation.self(membership);
      const approval = findApproval(snapshot, index);
      if (approval === undefined)
        throw claimProblem('NOT_APPROVED_HERE', 'approve the claim before overriding an owner key');
      const dated = this.kinds.get(snapshot.claim.kind).overrideFields?.(request, approval, issuedAt) ?? {};
      const chosen = [...backups, ...wills].find(({ backupId }) => backupId === request.backupId);
      if (chosen === undefined) throw claimProblem('BACKUP_NOT_FOUND', 'the claimed identity has no such backup here');
      const { signed, ...scope } = planOverride(snapshot, chosen, index);
      requireAllowed(overrideDecision(await this.actsOf(tx, snapshot, scope, dated.since)), claimProblem);
      const ownerKey = signingKeyField.parse(scope.ownerKey);
      for (const backupId of scope.backupIds.map((id) => backupIdField.parse(id))) {
        if (signed.some((each) => each.backupId === backupId && each.statement.body.since === dated.since)) continue;
        const statement = await this.federation.sign('override', { claimId, backupId, ownerKey, ...dated });
        await this.decisions.record(tx, statement, operator, 'case.override', `${claimId} ${backupId}`);
      }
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
    // An enrolment after the owner's death delays her heirs, so its policy counts as an action.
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
