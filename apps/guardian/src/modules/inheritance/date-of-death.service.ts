import { Injectable } from '@nestjs/common';
import { correctedApproval, isPossibleDeath, type StatementId } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Reads } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import type { ClaimRow } from '../claims/claim.repository.js';
import { DocumentCheckService } from '../claims/identity/document-check.service.js';
import { findApproval, requireDecidable } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { DecisionService } from '../claims/voting/decision.service.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { VersionFloorService } from '../peers/version-floor.service.js';
import { statementProblem } from '../statements/statement-problems.js';
import { MeetingService } from './meeting.service.js';

/** Peers accept eight votes of a key on one claim. The rest are kept for a rejection, and for signing again. */
const MAX_VOTES = 4;

/** Checks the date of death that this guardian gives, and corrects it after its vote. */
@Injectable()
export class DateOfDeathService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly floor: VersionFloorService,
    private readonly claimStatus: ClaimStatusService,
    private readonly documents: DocumentCheckService,
    private readonly meetings: MeetingService,
    private readonly decisions: DecisionService,
  ) {}

  /** @throws ProblemError DEATH_DATE_INVALID, or as `requireNotMetAfter` */
  async requirePossible(claim: ClaimRow, date: string): Promise<void> {
    const { identity, otherNames = [] } = await this.documents.getDetails(claim);
    const births = [identity, ...otherNames].map(({ dateOfBirth }) => dateOfBirth);
    if (!isPossibleDeath(date, births, this.clock.now()))
      throw claimProblem('DEATH_DATE_INVALID', 'the date of death must be after the birth, and not after today');
    await this.meetings.requireNotMetAfter(claim, date);
  }

  /**
   * Signs this guardian's approval again with another date. Does nothing if it gives that date already.
   *
   * @throws ProblemError CLAIM_CLOSED, NOT_APPROVED_HERE, DEATH_DATE_INVALID, STATEMENTS_TOO_MANY, GUARDIAN_OUTDATED, NOT_ACTING
   */
  async correct(claimId: StatementId, date: string, operator: OperatorCaller): Promise<void> {
    await this.readiness.ensure();
    const before = await this.#getStated(this.db, claimId);
    if (before.death.date === date) return;
    await this.requirePossible(before.claim, date);
    await this.floor.ensure();
    await this.db.write(async (tx) => {
      const { death, approval, configId, signed } = await this.#getStated(tx, claimId);
      if (death.date === date) return;
      if (signed >= MAX_VOTES)
        throw statementProblem('STATEMENTS_TOO_MANY', 'this guardian has corrected its vote too often');
      const { decision, method, documents } = approval.body;
      const fields = { claimId, configId, decision, documents, ...(method && { method }), replaces: approval.id };
      const statement = await this.federation.sign('vote', { ...fields, death: { ...death, date } });
      await this.decisions.record(tx, statement, operator, 'case.approve');
    });
  }

  async #getStated(reader: Reads, claimId: string) {
    const snapshot = await this.claimStatus.get(reader, claimId);
    const { membership, ballots, facts } = snapshot;
    const claim = requireDecidable(snapshot.claim, this.clock.now());
    const { index } = this.federation.self(membership);
    const standing = findApproval(snapshot, index);
    const approval = standing && correctedApproval(standing, ballots);
    const death = approval?.body.death;
    if (approval === undefined || death === undefined)
      throw claimProblem('NOT_APPROVED_HERE', 'this guardian has no approval with a date of death to correct');
    const signed = facts.votes.filter(({ vote }) => vote.guardian === index && membership.countsNow(vote.by)).length;
    return { claim, approval, death, signed, configId: membership.current.id };
  }
}
