import { Injectable } from '@nestjs/common';
import { ProtocolError, verifyVouch, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { claimProblem } from '../claim-problems.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimFactsService } from '../status/claim-facts.service.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';

/** Accepts vouches, which carry a guardian's earlier vote into the current epoch (docs/protocol/claims.md). */
@Injectable()
@HandlesStatement({ type: 'vouch', ...URGENT_CLAIM_TRAITS, bounds: [{ per: 'claim', max: 8 }] })
export class VouchHandler implements StatementHandler<'vouch'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly facts: ClaimFactsService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  async verify({ text, body }: ParsedStatement<'vouch'>): Promise<GuardianStatement<'vouch'>> {
    const { claimId, voteId } = body;
    await this.claimStatus.getClaim(claimId);
    const membership = await this.federation.current();
    const vouch = verifyVouch(text, membership);
    membership.requireCurrent(vouch.by.configId);
    const { votes } = await this.facts.of(this.db, claimId);
    const vote = votes.map((known) => known.vote).find(({ statement }) => statement.id === voteId);
    // The vote precedes the vouch in the signer's log, and statements are replicated in that order.
    if (vote === undefined) throw claimProblem('VOTE_NOT_FOUND', 'the vouch refers to an unknown vote');
    if (vote.guardian !== vouch.by.index)
      throw new ProtocolError('WRONG_SUBJECT', 'the vouch refers to a vote by another guardian');
    return vouch;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'vouch'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}
