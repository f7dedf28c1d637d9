import { Controller, Get, HttpCode, Post, Put } from '@nestjs/common';
import {
  type CardResponse,
  type ConfigChoice,
  configChoice,
  FederationSize,
  type ConfigHistoryResponse,
  type FederationStatus,
  type NodeRequest,
  nodeRequest,
  parseCardBundle,
  type ProposalQuery,
  proposalQuery,
  type ProposalView,
  type ProposeRequest,
  type ClaimInstanceResponse,
  claimInstanceRequest,
  type ClaimInstanceRequest,
  proposeRequest,
  type TermsProposalView,
  type TermsRequest,
  termsRequest,
  type UrlsRequest,
  urlsRequest,
  type WindDownRequest,
  windDownRequest,
  type WindingDownView,
} from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, StepUp, ZodBody, ZodQuery } from '../../platform/http/index.js';
import { fromInput } from '../../platform/problem/index.js';
import { cardResponseOf } from '../membership/card-responses.js';
import { OwnCardService } from '../membership/own-card.service.js';
import { FoundingService } from './ceremony/founding.service.js';
import { OwnInstanceWorker } from './instances/own-instance.worker.js';
import { FederationStatusService } from './federation-status.service.js';
import { WindingDownService } from './winding-down/winding-down.service.js';
import { TermsService } from './terms.service.js';
import { UrlAnnouncementService } from './url-announcement.service.js';
import { ConfigViewService } from './config-view.service.js';

/** Admin endpoints for the founding ceremony and the federation. */
@Controller('admin/v1')
export class FederationAdminController {
  constructor(
    private readonly own: OwnCardService,
    private readonly founding: FoundingService,
    private readonly status: FederationStatusService,
    private readonly urls: UrlAnnouncementService,
    private readonly winding: WindingDownService,
    private readonly instance: OwnInstanceWorker,
    private readonly terms: TermsService,
    private readonly configs: ConfigViewService,
  ) {}

  /** Returns the card as text and as QR code content. */
  @Get('card')
  @Access({ listener: 'admin', role: 'viewer' })
  async card(): Promise<CardResponse> {
    return cardResponseOf(await this.own.bundle(), this.own.key, await this.own.isFixed());
  }

  @Put('node')
  @Access({ listener: 'admin', role: 'admin' })
  async setNode(
    @Operator() operator: OperatorCaller,
    @ZodBody(nodeRequest) request: NodeRequest,
  ): Promise<CardResponse> {
    await this.own.replace(operator, request);
    return this.card();
  }

  @Post('node/claim-instance')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  claimInstance(
    @Operator() operator: OperatorCaller,
    @ZodBody(claimInstanceRequest) body: ClaimInstanceRequest,
  ): Promise<ClaimInstanceResponse> {
    return this.instance.claim(operator, body);
  }

  @Get('federation')
  @Access({ listener: 'admin', role: 'viewer' })
  show(): Promise<FederationStatus> {
    return this.status.show();
  }

  @Post('federation/wind-down')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  windDown(
    @Operator() operator: OperatorCaller,
    @ZodBody(windDownRequest) { name }: WindDownRequest,
  ): Promise<WindingDownView> {
    return this.winding.declare(operator, name);
  }

  @Get('federation/history')
  @Access({ listener: 'admin', role: 'viewer' })
  history(): Promise<ConfigHistoryResponse> {
    return this.configs.history();
  }

  @Get('federation/proposal')
  @Access({ listener: 'admin', role: 'viewer' })
  async listProposals(@ZodQuery(proposalQuery) query: ProposalQuery): Promise<{ proposals: ProposalView[] }> {
    return { proposals: await this.configs.listProposals(query.preflight === 'true') };
  }

  @Post('federation/propose')
  @Access({ listener: 'admin', role: 'admin' })
  async propose(
    @Operator() operator: OperatorCaller,
    @ZodBody(proposeRequest) request: ProposeRequest,
  ): Promise<ProposalView> {
    const bundles = await fromInput(() => request.cards.map(parseCardBundle));
    const isIncluded = bundles.some(({ card }) => card.body.signer.key === this.own.key);
    const count = bundles.length + (isIncluded ? 0 : 1);
    const { recoverThreshold } = await fromInput(() => FederationSize.defaults(count));
    const t = request.recoverThreshold ?? recoverThreshold;
    const q = request.approvalThreshold ?? t;
    const { name, policies } = request;
    const proposal = { name, recoverThreshold: t, approvalThreshold: q, policies };
    return this.configs.viewProposal(await this.founding.propose(operator, proposal, bundles));
  }

  @Post('federation/sign')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  async sign(@Operator() operator: OperatorCaller, @ZodBody(configChoice) choice: ConfigChoice): Promise<ProposalView> {
    return this.configs.viewProposal(await this.founding.sign(operator, choice.configId));
  }

  @Post('federation/abandon')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  async abandon(
    @Operator() operator: OperatorCaller,
    @ZodBody(configChoice) choice: ConfigChoice,
  ): Promise<ProposalView> {
    return this.configs.viewProposal(await this.founding.abandon(operator, choice.configId));
  }

  @Get('federation/terms')
  @Access({ listener: 'admin', role: 'viewer' })
  async listTerms(): Promise<{ proposals: TermsProposalView[] }> {
    return { proposals: await this.terms.list() };
  }

  /** Proposes a new name and policies, or signs an existing proposal. */
  @Post('federation/terms')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  async signTerms(
    @Operator() operator: OperatorCaller,
    @ZodBody(termsRequest) request: TermsRequest,
  ): Promise<{ proposals: TermsProposalView[] }> {
    return { proposals: await this.terms.sign(operator, request) };
  }

  @Post('federation/urls')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  announce(
    @Operator() operator: OperatorCaller,
    @ZodBody(urlsRequest) request: UrlsRequest,
  ): Promise<{ urls: readonly string[] }> {
    return this.urls.change(operator, request);
  }
}
