import { Injectable } from '@nestjs/common';
import {
  requireDeathProof,
  verifyVote,
  type GuardianStatement,
  type ParsedStatement,
  requireCurrentOrRestriction,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import {
  type AcceptContext,
  HandlesStatement,
  type StatementHandler,
  isFromPeer,
} from '../../statements/statement-handler.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimIdentityService } from '../identity/claim-identity.service.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';

/** Accepts guardians' votes. Conflicting votes are all stored, and the protocol's tally decides which count. */
@Injectable()
@HandlesStatement({ type: 'vote', ...URGENT_CLAIM_TRAITS, awaitedOn: 'claim', bounds: [{ per: 'claim', max: 8 }] })
export class VoteHandler implements StatementHandler<'vote'> {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
    private readonly identities: ClaimIdentityService,
  ) {}

  async verify({ text, body }: ParsedStatement<'vote'>, { origin }: AcceptContext): Promise<GuardianStatement<'vote'>> {
    const { claimId } = body;
    const claim = await this.claimStatus.getClaim(claimId);
    const membership = await this.federation.current();
    const vote = verifyVote(text, { membership, claimId });
    const opening = await this.identities.bodyOf(claim);
    requireDeathProof(vote, opening);
    requireCurrentOrRestriction(vote.statement, membership, {
      claimEpoch: opening.epoch,
      isFromPeer: isFromPeer(origin),
    });
    return vote.statement;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'vote'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
