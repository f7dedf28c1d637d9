import { Injectable } from '@nestjs/common';
import { type HomeVote, type ParsedStatement, verifyGuardianStatement } from '@wardkeep/protocol/internal';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';

/** Stores votes for the app's home. Those of an earlier epoch tell a new guardian which home to sign again. */
@Injectable()
@HandlesStatement({
  type: 'app-home',
  shared: true,
  urgent: true,
  event: 'federation',
  bounds: [{ per: 'signer', max: 256 }],
})
export class AppHomeHandler implements StatementHandler<'app-home'> {
  constructor(private readonly federation: FederationService) {}

  async verify(statement: ParsedStatement<'app-home'>): Promise<HomeVote> {
    return verifyGuardianStatement(statement, 'app-home', await this.federation.current());
  }

  async apply(): Promise<void> {
    // The home is derived from the stored votes.
  }
}
