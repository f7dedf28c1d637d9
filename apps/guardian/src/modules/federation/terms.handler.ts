import { Injectable } from '@nestjs/common';
import { type GuardianStatement, type ParsedStatement, verifyTermsVote } from '@wardkeep/protocol/internal';
import type { Tx } from '../../platform/database/index.js';
import { FederationService } from '../membership/federation.service.js';
import { MembershipRepository } from '../membership/membership.repository.js';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';

/** Stores all votes on terms (name and policies), even conflicting ones. The membership decides which terms apply. */
@Injectable()
@HandlesStatement({
  type: 'federation-terms',
  shared: true,
  urgent: true,
  event: 'federation',
  bounds: [{ per: 'signer', max: 256 }],
})
export class TermsHandler implements StatementHandler<'federation-terms'> {
  constructor(
    private readonly federation: FederationService,
    private readonly memberships: MembershipRepository,
  ) {}

  async verify({ text }: ParsedStatement<'federation-terms'>): Promise<GuardianStatement<'federation-terms'>> {
    return verifyTermsVote(text, await this.federation.current());
  }

  async apply(tx: Tx, { id }: GuardianStatement<'federation-terms'>): Promise<void> {
    await this.memberships.mark(tx, id);
    tx.afterCommit(() => this.federation.refreshInBackground());
  }
}
