import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  type EvidenceCopy,
  evidenceCopyBody,
  recordChangesBody,
  recordReportsBody,
  relatedItemsBody,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Access, Caller, ZodBody } from '../../platform/http/index.js';
import { KemKeyService } from '../peers/kem-key.service.js';
import type { PeerCaller } from '../peers/peer-auth.service.js';
import { EvidenceTransferService } from './evidence-transfer.service.js';
import { RecordReportService, type SignedReport } from './record-report.service.js';

/** Serves records to other guardians. */
@Controller('peer/v1/records')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class RecordsController {
  constructor(
    private readonly reports: RecordReportService,
    private readonly files: EvidenceTransferService,
    private readonly kemKeys: KemKeyService,
  ) {}

  @Post('changes')
  @HttpCode(200)
  async changes(@ZodBody(recordChangesBody) body: z.infer<typeof recordChangesBody>): Promise<SignedReport> {
    return this.reports.sign(body, await this.reports.changes(body));
  }

  @Post('reports')
  @HttpCode(200)
  async page(
    @Caller() { guardian }: PeerCaller,
    @ZodBody(recordReportsBody) body: z.infer<typeof recordReportsBody>,
  ): Promise<SignedReport> {
    return this.reports.sign(body, await this.reports.page(body, await this.kemKeys.recipientKeyOf(guardian)));
  }

  @Post('related')
  @HttpCode(200)
  async related(@ZodBody(relatedItemsBody) body: z.infer<typeof relatedItemsBody>): Promise<{ backupIds: string[] }> {
    return { backupIds: await this.reports.listRelated(body.backupIds) };
  }

  @Post('evidence')
  @HttpCode(200)
  async evidence(
    @Caller() { guardian }: PeerCaller,
    @ZodBody(evidenceCopyBody) body: z.infer<typeof evidenceCopyBody>,
  ): Promise<EvidenceCopy> {
    return this.files.pieceOf(body, await this.kemKeys.recipientKeyOf(guardian));
  }
}
