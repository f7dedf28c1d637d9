import { Injectable } from '@nestjs/common';
import { type GuardianStatement, type ParsedStatement, verifyGuardianStatement } from '@wardkeep/protocol/internal';
import { URGENT_CLAIM_TRAITS } from '../claims/claim-traits.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';

/** Accepts findings of a namesake or an impostor. One changes no status: it only keeps nodes from rejecting the claim. */
@Injectable()
@HandlesStatement({ type: 'other-person', ...URGENT_CLAIM_TRAITS, bounds: [{ per: 'claim', max: 32 }] })
export class OtherPersonHandler implements StatementHandler<'other-person'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
  ) {}

  async verify(statement: ParsedStatement<'other-person'>): Promise<GuardianStatement<'other-person'>> {
    await this.claimStatus.getClaim(statement.body.claimId);
    const membership = await this.federation.current();
    const finding = verifyGuardianStatement(statement, 'other-person', membership);
    membership.requireCurrent(finding.by.configId);
    return finding;
  }

  apply(): Promise<void> {
    return Promise.resolve();
  }
}
