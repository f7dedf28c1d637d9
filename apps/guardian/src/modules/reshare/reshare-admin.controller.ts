import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import {
  reshareChoice,
  type ReshareChoice,
  reshareConsent,
  type ReshareConsent,
  reshareRequest,
  reshareSettlementRequest,
  type ReshareSettlementRequest,
  type ReshareView,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Access, Operator, type OperatorCaller, StepUp, ZodBody } from '../../platform/http/index.js';
import { OperatorDecisionService } from './consensus/operator-decision.service.js';
import { ProposalService } from './proposal/proposal.service.js';
import { ReshareViewService } from './reshare-view.service.js';

/** Operator endpoints to list, propose, approve, settle and abort reshares. */
@Controller('admin/v1/reshares')
export class ReshareAdminController {
  constructor(
    private readonly proposals: ProposalService,
    private readonly views: ReshareViewService,
    private readonly decisions: OperatorDecisionService,
  ) {}

  @Get()
  @Access({ listener: 'admin', role: 'viewer' })
  async list(): Promise<{ reshares: readonly ReshareView[] }> {
    return { reshares: await this.views.list() };
  }

  @Post()
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  async propose(
    @Operator() operator: OperatorCaller,
    @ZodBody(reshareRequest) request: z.output<typeof reshareRequest>,
  ): Promise<ReshareView> {
    return this.views.get(await this.proposals.propose(operator, request));
  }

  @Post('agree')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  async agree(
    @Operator() operator: OperatorCaller,
    @ZodBody(reshareChoice) { reshareId }: ReshareChoice,
  ): Promise<ReshareView> {
    await this.proposals.agree(operator, reshareId);
    return this.views.get(reshareId);
  }

  /** Consents to continuing without the missing guardians or backups. */
  @Post('consent')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  async consent(
    @Operator() operator: OperatorCaller,
    @ZodBody(reshareConsent) { reshareId, manifestIds }: ReshareConsent,
  ): Promise<ReshareView> {
    await this.decisions.consent(operator, reshareId, manifestIds);
    return this.views.get(reshareId);
  }

  /** Signs a settlement for a reshare that the guardians can no longer decide. */
  @Post('settle')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  async settle(
    @Operator() operator: OperatorCaller,
    @ZodBody(reshareSettlementRequest) settling: ReshareSettlementRequest,
  ): Promise<ReshareView> {
    await this.decisions.settle(operator, settling);
    return this.views.get(settling.reshareId);
  }

  @Post('call-off')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  async callOff(
    @Operator() operator: OperatorCaller,
    @ZodBody(reshareChoice) { reshareId }: ReshareChoice,
  ): Promise<ReshareView> {
    await this.decisions.requestAbort(operator, reshareId);
    return this.views.get(reshareId);
  }
}
