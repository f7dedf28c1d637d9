import { Body, Controller } from '@nestjs/common';
import {
  ADMIN_API,
  type ReshareChoice,
  type ReshareConsent,
  type reshareRequest,
  type ReshareSettlementRequest,
  type ReshareView,
} from '@wardkeep/operator';
import type { z } from 'zod';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { OperatorDecisionService } from './consensus/operator-decision.service.js';
import { ProposalService } from './proposal/proposal.service.js';
import { ReshareViewService } from './reshare-view.service.js';

/** Operator endpoints to list, propose, approve, settle and abort reshares. */
@Controller()
export class ReshareAdminController {
  constructor(
    private readonly proposals: ProposalService,
    private readonly views: ReshareViewService,
    private readonly decisions: OperatorDecisionService,
  ) {}

  @Route(ADMIN_API.reshares)
  async list(): Promise<{ reshares: readonly ReshareView[] }> {
    return { reshares: await this.views.list() };
  }

  @Route(ADMIN_API.proposeReshare)
  async propose(
    @Operator() operator: OperatorCaller,
    @Body() request: z.output<typeof reshareRequest>,
  ): Promise<ReshareView> {
    return this.views.get(await this.proposals.propose(operator, request));
  }

  @Route(ADMIN_API.agreeToReshare)
  async agree(@Operator() operator: OperatorCaller, @Body() { reshareId }: ReshareChoice): Promise<ReshareView> {
    await this.proposals.agree(operator, reshareId);
    return this.views.get(reshareId);
  }

  /** Consents to continuing without the missing guardians or backups. */
  @Route(ADMIN_API.consentToReshare)
  async consent(
    @Operator() operator: OperatorCaller,
    @Body() { reshareId, manifestIds }: ReshareConsent,
  ): Promise<ReshareView> {
    await this.decisions.consent(operator, reshareId, manifestIds);
    return this.views.get(reshareId);
  }

  /** Signs a settlement for a reshare that the guardians can no longer decide. */
  @Route(ADMIN_API.settleReshare)
  async settle(@Operator() operator: OperatorCaller, @Body() settling: ReshareSettlementRequest): Promise<ReshareView> {
    await this.decisions.settle(operator, settling);
    return this.views.get(settling.reshareId);
  }

  @Route(ADMIN_API.callOffReshare)
  async callOff(@Operator() operator: OperatorCaller, @Body() { reshareId }: ReshareChoice): Promise<ReshareView> {
    await this.decisions.requestAbort(operator, reshareId);
    return this.views.get(reshareId);
  }
}
