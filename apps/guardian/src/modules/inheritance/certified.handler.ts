import { Injectable } from '@nestjs/common';
import {
  LIMITS,
  ProtocolError,
  verifyGuardianStatement,
  type Certified,
  type ParsedStatement,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import type { Tx } from '../../platform/database/index.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';

/** Accepts the times at which guardians first knew a certificate. With q, an offline node's wait does not restart. */
@Injectable()
@HandlesStatement({
  type: 'certified',
  shared: true,
  urgent: false,
  event: 'cases',
  record: 'claim',
  backupScope: 'to its claim',
  awaitedOn: 'claim',
  // The first bound spans all backups: a match selects at most 32, and a quorum read fetches every such statement.
  bounds: [
    { per: 'claim', max: 256 },
    { per: 'claimed backup', max: 16 },
  ],
})
export class CertifiedHandler implements StatementHandler<'certified'> {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify(statement: ParsedStatement<'certified'>): Promise<Certified> {
    await this.claimStatus.getClaim(statement.body.claimId);
    const membership = await this.federation.current();
    const certified = verifyGuardianStatement(statement, 'certified', membership);
    membership.requireCurrent(certified.by.configId);
    if (certified.body.at > this.clock.now() + LIMITS.clockSkewSeconds * 1000)
      throw new ProtocolError('CLOCK_SKEW', 'the certificate time is in the future');
    return certified;
  }

  async apply(tx: Tx, { body }: Certified): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
