import { Body, Controller, Query } from '@nestjs/common';
import {
  ADMIN_API,
  type CardResponse,
  type ClaimInstanceRequest,
  type ClaimInstanceResponse,
  type ConfigChoice,
  type ConfigHistoryResponse,
  type FederationStatus,
  type NodeRequest,
  type ProposalQuery,
  type ProposalView,
  type ProposeRequest,
  type SignRequest,
  type TermsProposalView,
  type TermsRequest,
  type UrlsRequest,
  type WindDownRequest,
  type WindingDownView,
} from '@wardkeep/operator';
import { FederationSize, parseCardBundle } from '@wardkeep/protocol/internal';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { fromInput } from '../../platform/problem/index.js';
import { cardResponseOf } from '../membership/card-responses.js';
import { OwnCardService } from '../membership/own-card.service.js';
import { parseHome } from './app-home/home-check.service.js';
import { FoundingService } from './ceremony/founding.service.js';
import { OwnInstanceWorker } from './instances/own-instance.worker.js';
import { FederationStatusService } from './federation-status.service.js';
import { WindingDownService } from './winding-down/winding-down.service.js';
import { TermsService } from './terms.service.js';
import { UrlAnnouncementService } from './url-announcement.service.js';
import { ConfigViewService } from './config-view.service.js';

/** Admin endpoints for the founding ceremony and the federation. */
@Controller()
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
  @Route(ADMIN_API.card)
  async card(): Promise<CardResponse> {
    return cardResponseOf(await this.own.bundle(), this.own.key, await this.own.isFixed());
  }

  @Route(ADMIN_API.setNode)
  async setNode(@Operator() operator: OperatorCaller, @Body() request: NodeRequest): Promise<CardResponse> {
    await this.own.replace(operator, request);
    return this.card();
  }

  @Route(ADMIN_API.claimInstance)
  claimInstance(
    @Operator() operator: OperatorCaller,
    @Body() body: ClaimInstanceRequest,
  ): Promise<ClaimInstanceResponse> {
    return this.instance.claim(operator, body);
  }

  @Route(ADMIN_API.federation)
  show(): Promise<FederationStatus> {
    return this.status.show();
  }

  @Route(ADMIN_API.windDown)
  windDown(@Operator() operator: OperatorCaller, @Body() { name }: WindDownRequest): Promise<WindingDownView> {
    return this.winding.declare(operator, name);
  }

  @Route(ADMIN_API.configHistory)
  history(): Promise<ConfigHistoryResponse> {
    return this.configs.history();
  }

  @Route(ADMIN_API.proposals)
  async listProposals(@Query() query: ProposalQuery): Promise<{ proposals: ProposalView[] }> {
    return { proposals: await this.configs.listProposals(query.preflight === 'true') };
  }

  @Route(ADMIN_API.propose)
  async propose(@Operator() operator: OperatorCaller, @Body() request: ProposeRequest): Promise<ProposalView> {
    const bundles = await fromInput(() => request.cards.map(parseCardBundle));
    const isIncluded = bundles.some(({ card }) => card.body.signer.key === this.own.key);
    const count = bundles.length + (isIncluded ? 0 : 1);
    const { recoverThreshold } = await fromInput(() => FederationSize.defaults(count));
    const t = request.recoverThreshold ?? recoverThreshold;
    const q = request.approvalThreshold ?? t;
    const { name, policies } = request;
    const proposal = { name, recoverThreshold: t, approvalThreshold: q, policies };
    const home = request.home === undefined ? null : await parseHome(request.home);
    return this.configs.viewProposal(await this.founding.propose(operator, proposal, bundles, home));
  }

  @Route(ADMIN_API.sign)
  async sign(@Operator() operator: OperatorCaller, @Body() { configId, home }: SignRequest): Promise<ProposalView> {
    return this.configs.viewProposal(await this.founding.sign(operator, configId, home));
  }

  @Route(ADMIN_API.abandon)
  async abandon(@Operator() operator: OperatorCaller, @Body() choice: ConfigChoice): Promise<ProposalView> {
    return this.configs.viewProposal(await this.founding.abandon(operator, choice.configId));
  }

  @Route(ADMIN_API.terms)
  async listTerms(): Promise<{ proposals: TermsProposalView[] }> {
    return { proposals: await this.terms.list() };
  }

  /** Proposes a new name and policies, or signs an existing proposal. */
  @Route(ADMIN_API.signTerms)
  async signTerms(
    @Operator() operator: OperatorCaller,
    @Body() request: TermsRequest,
  ): Promise<{ proposals: TermsProposalView[] }> {
    return { proposals: await this.terms.sign(operator, request) };
  }

  @Route(ADMIN_API.setUrls)
  announce(@Operator() operator: OperatorCaller, @Body() request: UrlsRequest): Promise<{ urls: readonly string[] }> {
    return this.urls.change(operator, request);
  }
}
