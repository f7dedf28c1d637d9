import { Injectable } from '@nestjs/common';
import {
  parseEnvelopeOf,
  requireFresh,
  verifyClaimParcels,
  verifyParsedClaim,
  type OpenClaimRequest,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { RequestOrigin } from '../../../platform/http/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { ClaimRepository } from '../claim.repository.js';
import { IntakeLimitService } from './intake-limit.service.js';

/** Opens claims on behalf of clients. */
@Injectable()
export class ClaimIntakeService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly statements: StatementService,
    private readonly federation: FederationService,
    private readonly claims: ClaimRepository,
    private readonly admission: IntakeLimitService,
  ) {}

  /**
   * Opens a claim. The response is the same whether or not a backup exists.
   *
   * @param from - The client, for rate limiting.
   * @throws ProblemError CLAIMS_FULL, RATE_LIMITED, CLOCK_SKEW, CLAIM_INVALID, EPOCH_OVER, FEDERATION_MOVED, …
   */
  async open(request: OpenClaimRequest, from?: RequestOrigin): Promise<StatementId> {
    await this.federation.requireNotDeparted();
    const membership = await this.federation.current();
    const claim = await fromInput(() => {
      const parsed = parseEnvelopeOf(request.claim, 'claim');
      requireFresh(parsed.body.issuedAt, this.clock.now());
      return parsed;
    });
    const wire = { text: request.claim, parcels: request.parcels };
    // A claimant who lost the response retries, possibly with the code that already admitted this claim.
    if ((await this.claims.find(this.db, claim.id)) !== null) {
      // The code still admits a claim that a peer delivered first.
      if (request.admissionCode !== undefined) await this.admission.admitKnown(claim.id, request.admissionCode);
      return claim.id;
    }
    await this.admission.precheck(claim.id, request.admissionCode);
    // Verify first: an invalid claim must not use up a one-time code or the rate limit.
    await fromInput(() => verifyClaimParcels(verifyParsedClaim(claim, membership), request.parcels));
    const origin = await this.admission.admit(request.admissionCode, from?.address, from?.sender);
    await fromInput(() => this.statements.accept(wire, origin));
    return claim.id;
  }
}
