import { Injectable } from '@nestjs/common';
import { MAX_JOINS, verifyJoin, type ParsedStatement, type VerifiedStatement } from '@wardkeep/protocol/internal';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { claimProblem } from '../claims/claim-problems.js';
import { URGENT_CLAIM_TRAITS } from '../claims/claim-traits.js';
import { requireDecidable } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import {
  HandlesStatement,
  type AcceptContext,
  type StatementHandler,
  type StatementOrigin,
} from '../statements/statement-handler.js';
import { StatementRepository } from '../statements/statement.repository.js';

/**
 * Accepts further heirs joining a claim. Each join has a fresh key, so the limit is per origin: a Byzantine guardian
 * knows every claim, and its fake joins must not displace real heirs.
 */
@Injectable()
@HandlesStatement({ type: 'join', ...URGENT_CLAIM_TRAITS, awaitedOn: 'claim', bounds: [] })
export class JoinHandler implements StatementHandler<'join'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly statements: StatementRepository,
    private readonly pending: PendingRecordService,
  ) {}

  async verify(
    statement: ParsedStatement<'join'>,
    { origin, wire, receivedAt }: AcceptContext,
  ): Promise<VerifiedStatement<'join'>> {
    const { claimId, configId } = statement.body;
    const claim = await this.claimStatus.getClaim(claimId);
    if (claim.kind !== 'inheritance') throw claimProblem('CLAIM_NOT_JOINED', 'only an inheritance claim can be joined');
    requireDecidable(claim, receivedAt);
    const membership = await this.federation.current();
    // Guardians that joined in a later epoch could not open the parcels.
    if (origin === 'client') membership.requireCurrent(configId);
    await this.requireCapacity(this.db, claimId, origin, 0);
    return verifyJoin(statement, wire.parcels ?? [], membership);
  }

  async apply(tx: Tx, join: VerifiedStatement<'join'>, { origin }: Pick<AcceptContext, 'origin'>): Promise<void> {
    await this.requireCapacity(tx, join.body.claimId, origin, 1);
    await this.pending.addIfUnreadable(tx, { kind: 'claim', id: join.body.claimId }, join);
  }

  /** @param stored - 1 if this join is already stored and so included in the count, otherwise 0. */
  private async requireCapacity(reader: Reads, claimId: string, origin: StatementOrigin, stored: 0 | 1): Promise<void> {
    const joins = await this.statements.list(reader, { claim_id: claimId }, 'join');
    if (joins.filter((join) => join.origin === origin).length - stored >= MAX_JOINS)
      throw claimProblem('JOINS_FULL', `at most ${String(MAX_JOINS)} people can join a claim`);
  }
}
