import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { type AdminResponse, openedEvidence } from '@wardkeep/operator';
import { openEvidence } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { claimProblem } from '../claim-problems.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { EvidenceKeyService } from './evidence-key.service.js';
import { EvidenceRepository } from './evidence.repository.js';

/** Decrypts evidence for operators, with the key that the claimant sealed to this guardian. */
@Injectable()
export class EvidenceService {
  constructor(
    private readonly db: Database,
    private readonly evidence: EvidenceRepository,
    private readonly keys: EvidenceKeyService,
    private readonly claimStatus: ClaimStatusService,
  ) {}

  /**
   * Returns the document as base64url.
   *
   * @throws ProblemError CLAIM_NOT_FOUND, EVIDENCE_NOT_FOUND
   */
  async open(claimId: string, digest: string): Promise<AdminResponse<'evidence'>> {
    const { mediaType, content } = await this.read(claimId, digest);
    return openedEvidence.parse({ mediaType, content: encodeBase64url(content) });
  }

  /** Like {@link open}, but returns bytes. */
  async read(claimId: string, digest: string): Promise<{ mediaType: string; content: Uint8Array }> {
    await this.claimStatus.getClaim(claimId);
    const found = await this.evidence.find(this.db, claimId, digest);
    if (!found?.content) throw claimProblem('EVIDENCE_NOT_FOUND', 'this guardian does not have the evidence file');
    return { mediaType: found.media_type, content: openEvidence(found.content, this.keys.decrypt(found)) };
  }
}
