import { Body, Controller, Param } from '@nestjs/common';
import {
  ADMIN_API,
  type BackupMatchRequest,
  type CaseView,
  type DateOfDeathRequest,
  type DeathConfirmationRequest,
  type NameConfirmationRequest,
  type OtherPersonRequest,
  type VoteRequest,
} from '@wardkeep/operator';
import type { StatementId } from '@wardkeep/protocol/internal';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { BackupMatchService } from '../claims/voting/backup-match.service.js';
import { VoteService } from '../claims/voting/vote.service.js';
import { DateOfDeathService } from '../inheritance/date-of-death.service.js';
import { DeathConfirmationService } from '../inheritance/death-confirmation.service.js';
import { NameConfirmationService } from '../inheritance/name-confirmation.service.js';
import { CaseNotesService } from './case-notes.service.js';
import { CasesService } from './cases.service.js';
import { OtherPersonService } from '../inheritance/other-person.service.js';

@Controller()
export class VotesController {
  constructor(
    private readonly cases: CasesService,
    private readonly votes: VoteService,
    private readonly matches: BackupMatchService,
    private readonly notes: CaseNotesService,
    private readonly names: NameConfirmationService,
    private readonly deaths: DeathConfirmationService,
    private readonly dates: DateOfDeathService,
    private readonly findings: OtherPersonService,
  ) {}

  @Route(ADMIN_API.vote)
  async vote(
    @Param('claimId') claimId: StatementId,
    @Body() body: VoteRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.votes.vote(claimId, body, operator, await this.notes.prepareCorrections(claimId, body, operator));
    const view = await this.cases.get(claimId);
    if (body.decision !== 'approve' || body.death === undefined || view.ownDecision !== 'approve') return view;
    // A repeated approval signs nothing, so another date in it would be lost.
    const { date } = body.death;
    return view.votes.every(({ death }) => death === null || death.date === date)
      ? view
      : this.correctDateOfDeath(claimId, { date }, operator);
  }

  @Route(ADMIN_API.matchBackup)
  async matchBackup(
    @Param('claimId') claimId: StatementId,
    @Body() body: BackupMatchRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.matches.match(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.correctDateOfDeath)
  async correctDateOfDeath(
    @Param('claimId') claimId: StatementId,
    @Body() { date }: DateOfDeathRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.dates.correct(claimId, date, operator);
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.confirmName)
  async confirmName(
    @Param('claimId') claimId: StatementId,
    @Body() body: NameConfirmationRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.names.confirm(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.otherPerson)
  async otherPerson(
    @Param('claimId') claimId: StatementId,
    @Body() body: OtherPersonRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.findings.record(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.confirmDeath)
  async confirmDeath(
    @Param('claimId') claimId: StatementId,
    @Body() body: DeathConfirmationRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.deaths.confirm(claimId, body, operator);
    return this.cases.get(claimId);
  }
}
