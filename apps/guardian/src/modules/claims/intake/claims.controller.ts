import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  evidenceHead,
  LIMITS,
  nameEvidenceRequest,
  openClaimRequest,
  PUBLIC_ROUTES,
  type NameEvidenceRequest,
  type OpenClaimRequest,
  type StatementId,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import {
  Access,
  BodyLimit,
  type Payload,
  RateLimit,
  RawPayload,
  Subscriber,
  ZodBody,
} from '../../../platform/http/index.js';
import { EvidenceUploadService } from '../evidence/evidence-upload.service.js';
import { ClaimIntakeService } from './claim-intake.service.js';

const CLAIM_BODY = 512 * 1024;

/** The claimant's endpoints for opening a claim and submitting evidence. */
@Controller()
export class ClaimsController {
  constructor(
    private readonly claims: ClaimIntakeService,
    private readonly intake: EvidenceUploadService,
  ) {}

  @Access({ listener: 'public', who: 'anyone' })
  @RateLimit('claim')
  @BodyLimit(CLAIM_BODY)
  @Post(PUBLIC_ROUTES.openClaim.path)
  async open(
    @ZodBody(openClaimRequest) body: OpenClaimRequest,
    @Subscriber() address: string,
  ): Promise<{ claimId: StatementId; status: 'open' }> {
    return { claimId: await this.claims.open(body, address), status: 'open' };
  }

  @Access({ listener: 'public', who: 'claimant', by: 'statement' })
  @BodyLimit(CLAIM_BODY)
  @HttpCode(200)
  @Post(PUBLIC_ROUTES.nameEvidence.path)
  async nameEvidence(@ZodBody(nameEvidenceRequest) body: NameEvidenceRequest): Promise<{ named: true }> {
    await this.intake.name(body);
    return { named: true };
  }

  @Access({ listener: 'public', who: 'anyone' })
  @HttpCode(200)
  @Post(PUBLIC_ROUTES.evidence.path)
  async evidence(
    @ZodBody(evidenceHead) { claimId, digest }: z.infer<typeof evidenceHead>,
    @RawPayload(LIMITS.evidenceBytes) ciphertext: Payload,
  ): Promise<{ stored: true }> {
    await this.intake.add(claimId, digest, ciphertext);
    return { stored: true };
  }
}
