import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  type CaseView,
  type StatementId,
  statementIdField,
  type WillMatchRequest,
  willMatchRequest,
} from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, StepUp, ZodBody, ZodParam } from '../../platform/http/index.js';
import { WillService } from '../recovery/will.service.js';
import { CasesService } from './cases.service.js';

/** Matches a will to a recovery's claimant. */
@Controller('/admin/v1')
export class WillsController {
  constructor(
    private readonly cases: CasesService,
    private readonly wills: WillService,
  ) {}

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @StepUp()
  @Post('cases/:claimId/will-match')
  async match(
    @ZodParam('claimId', statementIdField) claimId: StatementId,
    @ZodBody(willMatchRequest) body: WillMatchRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.wills.match(claimId, body, operator);
    return this.cases.get(claimId);
  }
}
