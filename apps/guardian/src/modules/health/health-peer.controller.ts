import { Controller, HttpCode, Post } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto';
import {
  evidencePieceBody,
  type EvidencePieceBody,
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
import { Database } from '../../platform/database/database.js';
import { Access, Caller, ZodBody } from '../../platform/http/index.js';
import { PAYLOAD_PIECE } from '../enrolment/backup-copies.js';
import type { PeerCaller } from '../peers/peer-authenticator.js';
import { claimProblem } from '../recovery/standing/claim-problems.js';
import { EvidenceRepository } from '../recovery/standing/evidence.repository.js';
import { Inventory } from './inventory.js';
import { RepairProposal } from './repair-proposal.js';
import { ScanBudget } from './scan-budget.js';

/** Anti-entropy and repair between guardians (protocol.md §R). */
@Controller('peer/v1/health')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class HealthPeerController {
  constructor(
    private readonly db: Database,
    private readonly budget: ScanBudget,
    private readonly inventory: Inventory,
    private readonly files: EvidenceRepository,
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

  /** Ciphertext only: a guardian needs its own key from the claimant to read it. */
  @Post('evidence')
  @HttpCode(200)
  async evidence(
    @Caller() { index }: PeerCaller,
    @ZodBody(evidencePieceBody) { claimId, digest, from }: EvidencePieceBody,
  ): Promise<{ bytes: string; length: number }> {
    const content = (await this.budget.run(index, () => this.files.find(this.db, claimId, digest)))?.content ?? null;
    if (content === null) throw claimProblem('EVIDENCE_NOT_FOUND', 'evidence is not here');
    return { bytes: encodeBase64url(content.subarray(from, from + PAYLOAD_PIECE)), length: content.length };
  }

  @Post('repair')
  @HttpCode(200)
  async repair(@Caller() { index }: PeerCaller, @ZodBody(repairSignalBody) body: RepairSignalBody): Promise<object> {
    await this.proposal.hear(index, body);
    return {};
  }
}
