import { Injectable } from '@nestjs/common';
import type { HoldRequest, MatchRequest } from '@wardkeep/operator';
import type { StatementId } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import { type ClaimSnapshot, findApproval, requireDecidable } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { DecisionService } from '../claims/voting/decision.service.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { inheritanceFactsOf } from './inheritance-facts.js';

/** Signs this guardian's matches and holds on inheritance claims. */
@Injectable()
export class MatchService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly claimStatus: ClaimStatusService,
    private readonly decisions: DecisionService,
  ) {}

  /**
   * States which backups belong to the deceased and who the heirs are. Replaces this guardian's previous match.
   *
   * @throws ProblemError CLAIM_CLOSED, CLAIM_NOT_JOINED, NOT_APPROVED_HERE, NOT_APPROVED, BACKUP_NOT_CLAIMED,
   *   PERSON_NOT_FOUND, NOT_ACTING
   */
  async match(claimId: StatementId, request: MatchRequest, operator: OperatorCaller): Promise<void> {
    await this.readiness.ensure();
    await this.db.write(async (tx) => {
      const snapshot = await this.getLive(tx, claimId);
      const { index, configId } = this.requireApproval(snapshot);
      requireKnown(snapshot, request);
      const numbers = inheritanceFactsOf(snapshot.facts)
        .matches.filter(({ by }) => by.index === index)
        .map(({ body }) => body.number);
      const fields = { claimId, configId, number: Math.max(0, ...numbers) + 1, ...request };
      await this.decisions.renewApproval(tx, snapshot, operator);
      const statement = await this.federation.sign('match', fields);
      await this.decisions.record(tx, statement, operator, 'case.match');
    });
  }

  /**
   * Delays the release by two weeks. Each guardian can do so once per claim.
   *
   * @throws ProblemError CLAIM_CLOSED, CLAIM_NOT_JOINED, NOT_ACTING
   */
  async hold(claimId: StatementId, { reason }: HoldRequest, operator: OperatorCaller): Promise<void> {
    await this.readiness.ensure();
    await this.db.write(async (tx) => {
      const { facts, membership } = await this.getLive(tx, claimId);
      const { index } = this.federation.self(membership);
      if (inheritanceFactsOf(facts).holds.some(({ hold }) => hold.by.index === index)) return;
      const statement = await this.federation.sign('hold', { claimId, reason });
      await this.decisions.record(tx, statement, operator, 'case.hold');
    });
  }

  private async getLive(tx: Tx, claimId: string): Promise<ClaimSnapshot> {
    const snapshot = await this.claimStatus.get(tx, claimId);
    if (snapshot.claim.kind !== 'inheritance')
      throw claimProblem('CLAIM_NOT_JOINED', 'only an inheritance claim can be matched or held');
    requireDecidable(snapshot.claim, this.clock.now());
    return snapshot;
  }

  /** Only a guardian that met the heirs can identify them, and the plan stays hidden until a quorum approves. */
  private requireApproval(snapshot: ClaimSnapshot) {
    const { membership, tally, state, ballot } = snapshot;
    const { index } = this.federation.self(membership);
    if (findApproval(snapshot, index) === undefined)
      throw claimProblem('NOT_APPROVED_HERE', 'approve the claim before identifying the heirs');
    if (state.approvedAt === null) {
      const counts = { approvals: tally.approvals.size, approvalsNeeded: ballot.config.size.approvalThreshold };
      throw claimProblem('NOT_APPROVED', 'backups can be matched only after a quorum has approved the claim', counts);
    }
    return { index, configId: membership.current.id };
  }
}

function requireKnown({ claim, facts, backups }: ClaimSnapshot, request: MatchRequest): void {
  const persons = new Set([claim.claim_id, ...inheritanceFactsOf(facts).joins.map(({ id }) => id)]);
  const known = new Set<string>(backups.map(({ row }) => row.backup_id));
  if (request.backups.some(({ backupId }) => !known.has(backupId)))
    throw claimProblem('BACKUP_NOT_CLAIMED', 'the claim does not cover this backup');
  if (request.backups.some((backup) => backup.persons.some(({ personId }) => !persons.has(personId))))
    throw claimProblem('PERSON_NOT_FOUND', 'no heir with this id has joined the claim');
}
