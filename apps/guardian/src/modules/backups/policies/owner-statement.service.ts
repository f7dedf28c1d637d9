import { Injectable } from '@nestjs/common';
import {
  LIMITS,
  ProtocolError,
  requireEpochStarted,
  verifyParsed,
  type ParsedStatement,
  type VerifiedStatement,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { OwnerRepository } from '../storage/owner.repository.js';
import { OwnerRightsService } from './owner-rights.service.js';

type OwnerType = 'check-in' | 'deletion' | 'erasure-request';

/** Verification and accounting shared by check-ins, deletions and requests to erase. */
@Injectable()
export class OwnerStatementService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly rights: OwnerRightsService,
    private readonly owners: OwnerRepository,
  ) {}

  /** Charges the owner's quota without enforcing it: an owner must always be able to check in or delete. */
  charge(tx: Tx, { text, body }: VerifiedStatement<OwnerType>): Promise<void> {
    return this.owners.charge(tx, body.signer.key, text.length);
  }

  /**
   * Verifies that the current owner key signed the statement, in any epoch so far, and that it is not dated in the
   * future.
   *
   * @throws ProtocolError as `verifyParsed`, CLOCK_SKEW, WRONG_EPOCH; ProblemError as `OwnerRightsService.getLive`.
   */
  async verify<T extends OwnerType>(statement: ParsedStatement<T>) {
    const { body }: ParsedStatement<OwnerType> = statement;
    const now = this.clock.now();
    const [newest] = await this.rights.getLive(this.db, body.backupId, body.signer.key, now);
    if (body.issuedAt > now + LIMITS.clockSkewSeconds * 1000) {
      throw new ProtocolError('CLOCK_SKEW', `${body.type} is issued more than 60 seconds ahead of this node's clock`);
    }
    const membership = await this.federation.current();
    requireEpochStarted(body, membership);
    return verifyParsed(statement, { federationId: membership.federationId, signerKey: newest.owner_key });
  }
}
