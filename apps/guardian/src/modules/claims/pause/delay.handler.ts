import { Injectable } from '@nestjs/common';
import {
  verifyGuardianStatement,
  type GuardianStatement,
  type ParsedStatement,
  requireCurrentOrRestriction,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { type AcceptContext, isFromPeer } from '../../statements/statement-handler.js';
import { ClaimIdentityService } from '../identity/claim-identity.service.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';

/** Accepts a statement that can only delay a claim, and so also counts from an earlier epoch. */
@Injectable()
export abstract class DelayHandler<T extends 'hold' | 'pause'> {
  protected abstract readonly type: T;

  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
    private readonly identities: ClaimIdentityService,
  ) {}

  async verify(statement: ParsedStatement<T>, { origin }: AcceptContext): Promise<GuardianStatement<T>> {
    const { epoch } = await this.identities.bodyOf(await this.claimStatus.getClaim(statement.body.claimId));
    const membership = await this.federation.current();
    const delay = verifyGuardianStatement(statement, this.type, membership);
    requireCurrentOrRestriction(delay, membership, { claimEpoch: epoch, isFromPeer: isFromPeer(origin) });
    return delay;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'hold' | 'pause'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
