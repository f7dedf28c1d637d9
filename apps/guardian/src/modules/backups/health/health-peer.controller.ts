import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  repairSignalBody,
  type RepairSignalBody,
  type StatementListAnswer,
  statementListBody,
  type StatementListBody,
  type SummaryAnswer,
  summaryBody,
  type SummaryBody,
  type VersionListAnswer,
  versionListBody,
  type VersionListBody,
} from '@wardkeep/protocol';
import { Access, Caller, ZodBody } from '../../../platform/http/index.js';
import type { PeerCaller } from '../../peers/peer-authenticator.js';
import { Inventory } from './inventory.js';
import { RepairProposal } from './repair-proposal.js';
import { ScanBudget } from './scan-budget.js';

/** Anti-entropy and repair between guardians (protocol.md §R). */
@Controller('peer/v1/health')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class HealthPeerController {
  constructor(
    private readonly budget: ScanBudget,
    private readonly inventory: Inventory,
    private readonly proposal: RepairProposal,
  ) {}

  @Post('summary')
  @HttpCode(200)
  summary(@Caller() { index }: PeerCaller, @ZodBody(summaryBody) body: SummaryBody): Promise<SummaryAnswer> {
    return this.budget.run(index, () => this.inventory.summarize(body));
  }

  @Post('versions')
  @HttpCode(200)
  versions(
    @Caller() { index }: PeerCaller,
    @ZodBody(versionListBody) body: VersionListBody,
  ): Promise<VersionListAnswer> {
    return this.budget.run(index, () => this.inventory.listVersions(body));
  }

  @Post('statements')
  @HttpCode(200)
  statements(
    @Caller() { index }: PeerCaller,
    @ZodBody(statementListBody) body: StatementListBody,
  ): Promise<StatementListAnswer> {
    return this.budget.run(index, () => this.inventory.listStatements(body));
  }

  @Post('repair')
  @HttpCode(200)
  async repair(@Caller() { index }: PeerCaller, @ZodBody(repairSignalBody) body: RepairSignalBody): Promise<object> {
    await this.proposal.hear(index, body);
    return {};
  }
}
