import { Injectable } from '@nestjs/common';
import {
  isRestriction,
  requireDeathProof,
  verifyVote,
  type GuardianStatement,
  type ParsedStatement,
  Membership,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import {
  type AcceptContext,
  HandlesStatement,
  type StatementHandler,
  type StatementOrigin,
  isFromPeer,
} from '../../statements/statement-handler.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimIdentityService } from '../identity/claim-identity.service.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';

/** Accepts guardians' votes. Conflicting votes are all stored, and the protocol's tally decides which count. */
@Injectable()
@HandlesStatement({ type: 'vote', ...URGENT_CLAIM_TRAITS, awaitedOn: 'claim', bounds: [{ per: 'claim', max: 4 }] })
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
    requireCurrentOrRestriction(vote.statement, membership, opening.epoch, origin);
    return vote.statement;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'vote'>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}

/**
 * Rejects a statement from a past epoch, unless a peer delivers it and it can only delay or stop the claim. A past
 * epoch's keys may have leaked.
 *
 * @param claimEpoch - The epoch in which the claim was opened.
 * @throws ProtocolError as `Membership.requireCurrent`.
 */
export function requireCurrentOrRestriction(
  statement: GuardianStatement,
  membership: Membership,
  claimEpoch: number,
  origin: StatementOrigin,
): void {
  if (!isFromPeer(origin) || !isRestriction(statement, claimEpoch)) membership.requireCurrent(statement.by.configId);
}
