import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  type CaseView,
  type DeathConfirmationRequest,
  deathConfirmationRequest,
  type NameConfirmationRequest,
  nameConfirmationRequest,
  type StatementId,
  statementIdField,
  type VoteRequest,
  voteRequest,
} from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, StepUp, ZodBody, ZodParam } from '../../platform/http/index.js';
import { VoteService } from '../claims/voting/vote.service.js';
import { DeathConfirmationService } from '../inheritance/death-confirmation.service.js';
import { NameConfirmationService } from '../inheritance/name-confirmation.service.js';
import { CaseNotesService } from './case-notes.service.js';
import { CasesService } from './cases.service.js';

@Controller('/admin/v1')
export class VotesController {
  constructor(
    private readonly cases: CasesService,
    private readonly votes: VoteService,
    private readonly notes: CaseNotesService,
    private readonly names: NameConfirmationService,
    private readonly deaths: DeathConfirmationService,
  ) {}

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @StepUp()
  @Post('cases/:claimId/vote')
  async vote(
    @ZodParam('claimId', statementIdField) claimId: StatementId,
    @ZodBody(voteRequest) body: VoteRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.votes.vote(claimId, body, operator, await this.notes.prepareNameChange(claimId, body, operator));
    return this.cases.get(claimId);
  }

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @StepUp()
  @Post('cases/:claimId/name-confirmation')
  async confirmName(
    @ZodParam('claimId', statementIdField) claimId: StatementId,
    @ZodBody(nameConfirmationRequest) body: NameConfirmationRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.names.confirm(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @StepUp()
  @Post('cases/:claimId/death-confirmation')
  async confirmDeath(
    @ZodParam('claimId', statementIdField) claimId: StatementId,
    @ZodBody(deathConfirmationRequest) body: DeathConfirmationRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.deaths.confirm(claimId, body, operator);
    return this.cases.get(claimId);
  }
}
