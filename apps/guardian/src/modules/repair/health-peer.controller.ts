import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  repairSignalBody,
  type RepairSignalBody,
  type StatementListResponse,
  statementListBody,
  type StatementListBody,
  type SummaryResponse,
  summaryBody,
  type SummaryBody,
  type VersionListResponse,
  versionListBody,
  type VersionListBody,
} from '@wardkeep/protocol/internal';
import { Access, Caller, ZodBody } from '../../platform/http/index.js';
import type { PeerCaller } from '../peers/peer-auth.service.js';
import { InventoryService } from './inventory.service.js';
import { RepairProposalService } from './repair-proposal.service.js';
import { ScanBudgetService } from './scan-budget.service.js';

/** Peer endpoints for anti-entropy and repair (docs/protocol/replication.md). */
@Controller('peer/v1/health')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class HealthPeerController {
  constructor(
    private readonly budget: ScanBudgetService,
    private readonly inventory: InventoryService,
    private readonly proposal: RepairProposalService,
  ) {}

  @Post('summary')
  @HttpCode(200)
  summary(@Caller() { index }: PeerCaller, @ZodBody(summaryBody) body: SummaryBody): Promise<SummaryResponse> {
    return this.budget.run(index, () => this.inventory.summarize(body));
  }

  @Post('versions')
  @HttpCode(200)
  versions(
    @Caller() { index }: PeerCaller,
    @ZodBody(versionListBody) body: VersionListBody,
  ): Promise<VersionListResponse> {
    return this.budget.run(index, () => this.inventory.listVersions(body));
  }

  @Post('statements')
  @HttpCode(200)
  statements(
    @Caller() { index }: PeerCaller,
    @ZodBody(statementListBody) body: StatementListBody,
  ): Promise<StatementListResponse> {
    return this.budget.run(index, () => this.inventory.listStatements(body));
  }

  @Post('repair')
  @HttpCode(200)
  async repair(@Caller() { index }: PeerCaller, @ZodBody(repairSignalBody) body: RepairSignalBody): Promise<object> {
    await this.proposal.receiveSignal(index, body);
    return {};
  }
}
