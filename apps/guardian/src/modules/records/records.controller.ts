import { Body, Controller } from '@nestjs/common';
import {
  MAX_RESTARTS,
  type EvidenceCopy,
  type evidenceCopyBody,
  PEER_API,
  type recordChangesBody,
  type recordReportsBody,
  type relatedItemsBody,
  type PeerResult,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Caller, Route } from '../../platform/http/index.js';
import { KemKeyService } from '../peers/kem-key.service.js';
import type { PeerCaller } from '../peers/peer-auth.service.js';
import { EvidenceTransferService } from './evidence-transfer.service.js';
import { MemoryService } from './memory.service.js';
import { RecordReportService, type SignedReport } from './record-report.service.js';

/** Serves records to other guardians. */
@Controller()
export class RecordsController {
  constructor(
    private readonly reports: RecordReportService,
    private readonly files: EvidenceTransferService,
    private readonly kemKeys: KemKeyService,
    private readonly memories: MemoryService,
  ) {}

  @Route(PEER_API.recordChanges)
  async changes(@Body() body: z.infer<typeof recordChangesBody>): Promise<SignedReport> {
    return this.reports.sign(body, await this.reports.changes(body));
  }

  @Route(PEER_API.recordReports)
  async page(
    @Caller() { guardian }: PeerCaller,
    @Body() body: z.infer<typeof recordReportsBody>,
  ): Promise<SignedReport> {
    return this.reports.sign(body, await this.reports.page(body, await this.kemKeys.recipientKeyOf(guardian)));
  }

  @Route(PEER_API.memory)
  async memory(): Promise<PeerResult<'memory'>> {
    const { knownUntil, restarts, standstills = [] } = await this.memories.report();
    return { knownUntil, restarts: [...restarts], standstills: standstills.slice(-MAX_RESTARTS) };
  }

  @Route(PEER_API.relatedItems)
  async related(@Body() body: z.infer<typeof relatedItemsBody>): Promise<{ backupIds: string[] }> {
    return { backupIds: await this.reports.listRelated(body.backupIds) };
  }

  @Route(PEER_API.evidenceCopy)
  async evidence(
    @Caller() { guardian }: PeerCaller,
    @Body() body: z.infer<typeof evidenceCopyBody>,
  ): Promise<EvidenceCopy> {
    return this.files.pieceOf(body, await this.kemKeys.recipientKeyOf(guardian));
  }
}
