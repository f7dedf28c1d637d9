import { Body, Controller, Req } from '@nestjs/common';
import {
  type AcknowledgeVanishedRequest,
  ADMIN_API,
  type CopiesRequest,
  type CopiesResponse,
  type CopyBuildingRequest,
  type CopyHeadResponse,
  type DrillRequest,
  type FailedDrillRequest,
  type StorageCheckRequest,
} from '@wardkeep/operator';
import type { Request } from 'express';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { KeyExportService } from '../../seal/key-export.service.js';
import { CopiesService } from './copies.service.js';
import { CopyEvidenceService } from './copy-evidence.service.js';

@Controller()
export class CopiesController {
  constructor(
    private readonly copies: CopiesService,
    private readonly evidence: CopyEvidenceService,
    private readonly keyExport: KeyExportService,
  ) {}

  @Route(ADMIN_API.copies)
  show(): Promise<CopiesResponse> {
    return this.copies.show();
  }

  @Route(ADMIN_API.setCopies)
  async set(
    @Operator() operator: OperatorCaller,
    @Body() body: CopiesRequest,
    @Req() request: Request,
  ): Promise<CopiesResponse> {
    await this.keyExport.requireProof(operator, body, request, 'node.copies-refused');
    await this.copies.set(operator, body);
    return this.show();
  }

  @Route(ADMIN_API.stopCopies)
  async stop(@Operator() operator: OperatorCaller): Promise<CopiesResponse> {
    await this.copies.stop(operator);
    return this.show();
  }

  @Route(ADMIN_API.checkStorage)
  check(@Body() { storage }: StorageCheckRequest): Promise<void> {
    return this.copies.check(storage);
  }

  @Route(ADMIN_API.copyNow)
  async request(): Promise<CopiesResponse> {
    await this.copies.request();
    return this.show();
  }

  @Route(ADMIN_API.copyHead)
  head(@Operator() operator: OperatorCaller): Promise<CopyHeadResponse> {
    return this.copies.fetchHead(operator);
  }

  @Route(ADMIN_API.recordDrill)
  async drill(@Operator() operator: OperatorCaller, @Body() { recipient }: DrillRequest): Promise<CopiesResponse> {
    await this.evidence.recordDrill(operator, recipient);
    return this.show();
  }

  @Route(ADMIN_API.recordFailedDrill)
  async failedDrill(@Operator() operator: OperatorCaller, @Body() body: FailedDrillRequest): Promise<CopiesResponse> {
    await this.evidence.recordFailedDrill(operator, body);
    return this.show();
  }

  @Route(ADMIN_API.setCopyBuilding)
  async building(@Operator() operator: OperatorCaller, @Body() body: CopyBuildingRequest): Promise<CopiesResponse> {
    await this.evidence.setBuilding(operator, body);
    return this.show();
  }

  @Route(ADMIN_API.acknowledgeVanished)
  async vanished(
    @Operator() operator: OperatorCaller,
    @Body() { at }: AcknowledgeVanishedRequest,
  ): Promise<CopiesResponse> {
    await this.evidence.acknowledgeVanished(operator, at);
    return this.show();
  }
}
