import { Injectable } from '@nestjs/common';
import {
  claimRules,
  isFinalClaimStatus,
  MOST_JOINS,
  verifyJoin,
  type ParsedStatement,
  type VerifiedStatement,
} from '@wardkeep/protocol';
import { Database, type Tx } from '../../../platform/database/database.js';
import type { Reads } from '../../../platform/database/reader.js';
import { PendingHistories } from '../../enrolment/pending-histories.js';
import { FederationService } from '../../federation-core/federation.service.js';
import {
  HandlesStatement,
  type AcceptContext,
  type StatementHandler,
  type StatementOrigin,
} from '../../statements/statement-handler.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { claimProblem } from './claim-problems.js';
import { StandingService } from './standing.service.js';

/**
 * Further heirs of a claim. Each has a fresh key, so they are counted by who brings them: a corrupt guardian knows every claim, and what
 * it makes up takes no heir's place.
 */
@Injectable()
@HandlesStatement({
  type: 'join',
  shared: true,
  urgent: true,
  event: 'cases',
  record: 'claim',
  awaitedOn: 'claim',
  bounds: [],
})
export class JoinHandler implements StatementHandler<'join'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly standing: StandingService,
    private readonly statements: StatementRepository,
    private readonly pending: PendingHistories,
  ) {}

  async verify(
    statement: ParsedStatement<'join'>,
    { origin, carried }: AcceptContext,
  ): Promise<VerifiedStatement<'join'>> {
    const { claimId, configId } = statement.body;
    const { kind, status } = await this.standing.getClaim(claimId);
    if (!claimRules(kind).isForHeirs) throw claimProblem('CLAIM_NOT_JOINED', 'only a claim of heirs can be joined');
    if (isFinalClaimStatus(status)) throw claimProblem('CLAIM_CLOSED', `claim is ${status}`, { claimStatus: status });
    const membership = await this.federation.current();
    // Guardians who have come since could not read who it is.
    if (origin === 'client') membership.requireCurrent(configId);
    await this.requireRoom(this.db, claimId, origin, 0);
    return verifyJoin(statement, carried.parcels ?? [], membership);
  }

  async apply(tx: Tx, join: VerifiedStatement<'join'>, { origin }: AcceptContext): Promise<void> {
    await this.requireRoom(tx, join.body.claimId, origin, 1);
    await this.pending.addIfUnreadable(tx, { kind: 'claim', id: join.body.claimId }, join);
  }

  /** @param stored - 1 when the join itself is among what is counted, else 0. */
  private async requireRoom(reader: Reads, claimId: string, origin: StatementOrigin, stored: 0 | 1): Promise<void> {
    const joins = await this.statements.list(reader, { claim_id: claimId }, 'join');
    if (joins.filter((join) => join.origin === origin).length - stored >= MOST_JOINS)
      throw claimProblem('JOINS_FULL', `at most ${String(MOST_JOINS)} people can join a claim`);
  }
}
