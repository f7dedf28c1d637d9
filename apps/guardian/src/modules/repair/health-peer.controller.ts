import { Body, Controller } from '@nestjs/common';
import {
  PEER_API,
  type PeerResult,
  type RepairSignalBody,
  type StatementListBody,
  type StatementListResponse,
  type SummaryBody,
  type SummaryResponse,
  type VersionListBody,
  type VersionListResponse,
} from '@wardkeep/protocol/internal';
import { Caller, Route } from '../../platform/http/index.js';
import type { PeerCaller } from '../peers/peer-auth.service.js';
import { InventoryService } from './inventory.service.js';
import { RepairProposalService } from './repair-proposal.service.js';
import { ScanBudgetService } from './scan-budget.service.js';

/** Peer endpoints for anti-entropy and repair (docs/protocol/replication.md). */
@Controller()
export class HealthPeerController {
  constructor(
    private readonly budget: ScanBudgetService,
    private readonly inventory: InventoryService,
    private readonly proposal: RepairProposalService,
  ) {}

  @Route(PEER_API.healthSummary)
  summary(@Caller() { index }: PeerCaller, @Body() body: SummaryBody): Promise<SummaryResponse> {
    return this.budget.run(index, () => this.inventory.summarize(body));
  }

  @Route(PEER_API.healthVersions)
  versions(@Caller() { index }: PeerCaller, @Body() body: VersionListBody): Promise<VersionListResponse> {
    return this.budget.run(index, () => this.inventory.listVersions(body));
  }

  @Route(PEER_API.healthStatements)
  statements(@Caller() { index }: PeerCaller, @Body() body: StatementListBody): Promise<StatementListResponse> {
    return this.budget.run(index, () => this.inventory.listStatements(body));
  }

  @Route(PEER_API.repairSignal)
  async repair(@Caller() { index }: PeerCaller, @Body() body: RepairSignalBody): Promise<PeerResult<'repairSignal'>> {
    await this.proposal.receiveSignal(index, body);
    return {};
  }
}
