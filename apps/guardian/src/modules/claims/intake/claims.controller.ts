import { Body, Controller } from '@nestjs/common';
import {
  type evidenceHead,
  type NameEvidenceRequest,
  type OpenClaimRequest,
  PUBLIC_API,
  type StatementId,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Origin, type Payload, RawPayload, type RequestOrigin, Route } from '../../../platform/http/index.js';
import { EvidenceUploadService } from '../evidence/evidence-upload.service.js';
import { ClaimIntakeService } from './claim-intake.service.js';

/** The claimant's endpoints for opening a claim and submitting evidence. */
@Controller()
export class ClaimsController {
  constructor(
    private readonly claims: ClaimIntakeService,
    private readonly intake: EvidenceUploadService,
  ) {}

  @Route(PUBLIC_API.openClaim)
  async open(
    @Body() body: OpenClaimRequest,
    @Origin() from: RequestOrigin,
  ): Promise<{ claimId: StatementId; status: 'open' }> {
    return { claimId: await this.claims.open(body, from), status: 'open' };
  }

  @Route(PUBLIC_API.nameEvidence)
  async nameEvidence(@Body() body: NameEvidenceRequest): Promise<{ named: true }> {
    await this.intake.name(body);
    return { named: true };
  }

  @Route(PUBLIC_API.evidence)
  async evidence(
    @Body() { claimId, digest }: z.infer<typeof evidenceHead>,
    @RawPayload() ciphertext: Payload,
  ): Promise<{ stored: true }> {
    await this.intake.add(claimId, digest, ciphertext);
    return { stored: true };
  }
}
