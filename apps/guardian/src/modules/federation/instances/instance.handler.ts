// Handlers for instance claims and their acknowledgements (docs/protocol/membership.md).
import { Injectable } from '@nestjs/common';
import {
  type GuardianStatement,
  type ParsedStatement,
  verifyAcknowledgement,
  verifyInstanceClaim,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { federationProblem } from '../../membership/membership-problems.js';
import { FederationService } from '../../membership/federation.service.js';
import { MembershipRepository } from '../../membership/membership.repository.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { StatementRepository } from '../../statements/statement.repository.js';

const DAY_SECONDS = 86_400;

/** Accepts a restored node's claim to be the next generation of its guardian. */
@Injectable()
@HandlesStatement({
  type: 'instance-claim',
  shared: true,
  urgent: true,
  event: 'federation',
  // Copies of a share file sign with the same key. A thief's claims must lock out the operator for a day at most.
  bounds: [{ per: 'signer', max: 16, withinSeconds: DAY_SECONDS, unreferenced: true }],
})
export class InstanceClaimHandler implements StatementHandler<'instance-claim'> {
  constructor(private readonly federation: FederationService) {}

  async verify({ text }: ParsedStatement<'instance-claim'>): Promise<GuardianStatement<'instance-claim'>> {
    return verifyInstanceClaim(text, await this.federation.current());
  }

  async apply(): Promise<void> {
    // A claim has no effect until peers acknowledge it.
  }
}

/** Accepts acknowledgements of an instance claim. Enough of them supersede the older generation. */
@Injectable()
@HandlesStatement({
  type: 'instance-acknowledgement',
  shared: true,
  urgent: true,
  event: 'federation',
  // More than an honest node signs for 49 other guardians.
  bounds: [{ per: 'signer', max: 1000, withinSeconds: DAY_SECONDS }],
})
export class InstanceAcknowledgementHandler implements StatementHandler<'instance-acknowledgement'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly memberships: MembershipRepository,
    private readonly statements: StatementRepository,
  ) {}

  async verify({
    text,
    body,
  }: ParsedStatement<'instance-acknowledgement'>): Promise<GuardianStatement<'instance-acknowledgement'>> {
    const claimText = await this.statements.findText(this.db, body.claimId);
    if (claimText === null)
      throw federationProblem('INSTANCE_UNKNOWN', 'acknowledgement refers to an unknown instance claim');
    const membership = await this.federation.current();
    const claim = verifyInstanceClaim(claimText, membership);
    return verifyAcknowledgement(text, claim, membership);
  }

  async apply(tx: Tx, { id }: GuardianStatement<'instance-acknowledgement'>): Promise<void> {
    await this.memberships.mark(tx, id);
    tx.afterCommit(() => this.federation.refreshInBackground());
  }
}
