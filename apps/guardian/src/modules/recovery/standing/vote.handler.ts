import { Injectable } from '@nestjs/common';
import { requireDeathProof, verifyVote, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol';
import type { Tx } from '../../../platform/database/database.js';
import { FederationService } from '../../federation-core/federation.service.js';
import { type AcceptContext, HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { ClaimIdentities } from './claim-identities.js';
import { ClaimSettling } from './claim-settling.js';
import { requireCurrentOrRestriction } from './past-epoch.js';
import { StandingService } from './standing.service.js';

/** Votes of guardians on claims. Contradictory ones are all kept: the protocol says which of them count. */
@Injectable()
@HandlesStatement({
  type: 'vote',
  shared: true,
  urgent: true,
  event: 'cases',
  record: 'claim',
  awaitedOn: 'claim',
  bounds: [{ per: 'claim', most: 4 }],
})
export class VoteHandler implements StatementHandler<'vote'> {
  constructor(
    private readonly federation: FederationService,
    private readonly standing: StandingService,
    private readonly settling: ClaimSettling,
    private readonly identities: ClaimIdentities,
  ) {}

  async verify({ text, body }: ParsedStatement<'vote'>, { origin }: AcceptContext): Promise<GuardianStatement<'vote'>> {
    const { claimId } = body;
    const claim = await this.standing.getClaim(claimId);
    const membership = await this.federation.current();
    const vote = verifyVote(text, { membership, claimId });
    const opening = await this.identities.bodyOf(claim);
    requireDeathProof(vote, opening);
    requireCurrentOrRestriction(vote.statement, { membership, claimEpoch: opening.epoch, origin });
    return vote.statement;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'vote'>): Promise<void> {
    await this.settling.settle(tx, body.claimId);
  }
}
