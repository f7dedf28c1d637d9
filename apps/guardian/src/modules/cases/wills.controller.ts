import { Body, Controller, Param } from '@nestjs/common';
import { ADMIN_API, type CaseView, type WillMatchRequest } from '@wardkeep/operator';
import type { StatementId } from '@wardkeep/protocol/internal';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { WillService } from '../recovery/will.service.js';
import { CasesService } from './cases.service.js';

/** Matches a will to a recovery's claimant. */
@Controller()
export class WillsController {
  constructor(
    private readonly cases: CasesService,
    private readonly wills: WillService,
  ) {}

  @Route(ADMIN_API.matchWill)
  async match(
    @Param('claimId') claimId: StatementId,
    @Body() body: WillMatchRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.wills.match(claimId, body, operator);
    return this.cases.get(claimId);
  }
}
