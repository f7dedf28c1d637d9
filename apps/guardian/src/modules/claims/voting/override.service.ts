import { Injectable } from '@nestjs/common';
import {
  overrideDecision,
  type OwnerActions,
  type StatementId,
  type OverrideRequest,
  signingKeyField,
  keyToOverride,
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
import { findApproval, type ClaimSnapshot, requireDecidable, type BackupSnapshot } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { DecisionService } from './decision.service.js';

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
   * Overrides an owner key that blocks a claim, after this guardian has verified the claimant again.
   *
   * @param request - The backup, and the identity typed anew from the claimant's documents.
   * @throws ProblemError NOT_APPROVED_HERE, NOTHING_TO_OVERRIDE, BACKUP_NOT_FOUND, SINCE_INVALID, and as
   *   `VoteService.vote`
   */
  async override(claimId: StatementId, request: OverrideRequest, operator: OperatorCaller): Promise<string> {
    await this.readiness.ensure();
    await this.documents.requireIdentity(await this.claimStatus.getClaim(claimId), request);
    const { backupId } = request;
    const issuedAt = this.clock.now();
    return this.db.write(async (tx) => {
      const snapshot = await this.claimStatus.get(tx, claimId);
      const { membership, facts } = snapshot;
      requireDecidable(snapshot.claim, issuedAt);
      const { index } = this.federation.self(membership);
      const approval = findApproval(snapshot, index);
      if (approval === undefined)
        throw claimProblem('NOT_APPROVED_HERE', 'approve the claim before overriding an owner key');
      const dated = this.kinds.get(snapshot.claim.kind).overrideFields?.(request, approval, issuedAt) ?? {};
      const ownerKey = signingKeyField.parse(await this.keyOf(tx, snapshot, backupId));
      const known = facts.overrides.find(
        (each) =>
          membership.countsNow(each.by) &&
          each.guardian === index &&
          each.backupId === backupId &&
          each.ownerKey === ownerKey &&
          each.statement.body.since === dated.since,
      );
      if (known !== undefined) return known.statement.id;
      const statement = await this.federation.sign('override', { claimId, backupId, ownerKey, ...dated });
      await this.decisions.record(tx, statement, operator, 'case.override', `${claimId} ${backupId}`);
      return statement.id;
    });
  }

  /**
   * @returns The owner key that has done something that an override would undo.
   * @throws ProblemError BACKUP_NOT_FOUND, NOTHING_TO_OVERRIDE
   */
  private async keyOf(reader: Reads, snapshot: ClaimSnapshot, backupId: string): Promise<string> {
    const backup = snapshot.backups.find(({ row }) => row.backup_id === backupId);
    const acts = backup === undefined ? null : await this.actsOf(reader, backup);
    return requireAllowed(overrideDecision(acts), claimProblem).ownerKey;
  }

  private async actsOf(
    reader: Reads,
    { row, backupId, backupVersion: version, vetoedBy }: BackupSnapshot,
  ): Promise<OwnerActions> {
    const ownerKey = keyToOverride(row.owner_key, vetoedBy);
    // What the key signs for its other backups counts too, as a sign of life.
    const about = { signer_key: ownerKey };
    const commits = listCommits(await this.statements.list(reader, { backup_id: backupId }, 'commit'));
    return {
      ownerKey,
      vetoedBy,
      acts: await this.statements.list(reader, about, ['policy', 'check-in', 'deletion', 'veto'], {
        limit: commits.length + 1,
      }),
      enrolledPolicies: new Set<string>(commits.map(({ policyId }) => policyId)),
      isReplaced: commits.some(({ backupVersion }) => backupVersion > version),
    };
  }
}
