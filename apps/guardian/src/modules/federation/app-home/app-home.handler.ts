import { Injectable } from '@nestjs/common';
import {
  type HomeVote,
  type ParsedStatement,
  ProtocolError,
  takesHomeVote,
  verifyGuardianStatement,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { MembershipRepository } from '../../membership/membership.repository.js';
import { type AcceptContext, HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { AppHomeService } from './app-home.service.js';

/** Stores votes for the app's home, from which the home is derived (docs/protocol/membership.md). */
@Injectable()
@HandlesStatement({
  type: 'app-home',
  shared: true,
  urgent: true,
  event: 'federation',
  bounds: [{ per: 'signer', max: 256 }],
})
export class AppHomeHandler implements StatementHandler<'app-home'> {
  constructor(
    private readonly federation: FederationService,
    private readonly memberships: MembershipRepository,
    private readonly homes: AppHomeService,
  ) {}

  /**
   * Nodes sign as soon as they enter an epoch, which a dispute can still roll back. So this never throws WRONG_EPOCH,
   * which would hold up everything behind the vote in its peer's log, the settlement of that dispute included.
   */
  async verify(statement: ParsedStatement<'app-home'>, { receivedAt }: AcceptContext): Promise<HomeVote> {
    const membership = await this.federation.current();
    const { epoch } = statement.body;
    const agreed = membership.agreed ?? undefined;
    if (epoch > membership.current.epoch && epoch !== agreed?.epoch)
      throw new ProtocolError('GENERATION_UNKNOWN', `the keys of epoch ${epoch} are not known`);
    // A newcomer needs the votes of guardians who have been restored since.
    const vote = verifyGuardianStatement(statement, 'app-home', membership, { superseded: true, agreed });
    if (!takesHomeVote(vote, await this.homes.find(), membership, receivedAt))
      throw new ProtocolError('EPOCH_OVER', `app-home is from epoch ${epoch}, which is over`);
    return vote;
  }

  /** Check-ups and decisions on claims read the home from the membership. */
  async apply(tx: Tx, { id }: HomeVote): Promise<void> {
    await this.memberships.mark(tx, id);
    tx.afterCommit(() => this.federation.refreshInBackground());
  }
}
