import { Injectable } from '@nestjs/common';
import {
  attemptFieldsOf,
  verifyTicket,
  type AttemptFields,
  type GuardianStatement,
  type Membership,
  type ParsedStatement,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { claimProblem } from '../../claims/claim-problems.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { GuessCounterRepository } from './guess-counter.repository.js';
import { GuessCounterService } from './guess-counter.service.js';

/**
 * Accepts tickets of any epoch from peers and clients. A ticket counts towards a quorum only in its own config, but the
 * counter carries over. This guardian's own ticket restores the counter after a database rollback, and a quorum of
 * tickets for one α proves that a guess was spent. Fewer tickets from other guardians prove nothing and are only
 * stored.
 */
@Injectable()
@HandlesStatement({
  type: 'ticket',
  shared: true,
  urgent: false,
  event: 'cases',
  record: 'claim',
  backupScope: 'to every claim',
  bounds: [{ per: 'version', max: 256 }],
})
export class TicketHandler implements StatementHandler<'ticket'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly counters: GuessCounterService,
    private readonly attempts: GuessCounterRepository,
  ) {}

  async verify({ text, body }: ParsedStatement<'ticket'>): Promise<GuardianStatement<'ticket'>> {
    const membership = await this.federation.current();
    const { statement } = verifyTicket(text, membership);
    // A restored database may lack the claim or backup of its own ticket, and must still count it.
    if (this.isOwn(statement, membership)) return statement;
    await this.claimStatus.getClaim(body.claimId);
    if ((await this.counters.headerLimit(this.db, body.manifestId, body.path)) === 0)
      throw claimProblem('BACKUP_NOT_FOUND', 'the ticket refers to an unknown backup');
    return statement;
  }

  /** A guardian keeps its index across epochs, and indexes are never reused. */
  private isOwn({ by }: Pick<GuardianStatement<'ticket'>, 'by'>, { current }: Membership): boolean {
    return this.federation.findSelf(current)?.index === by.index;
  }

  async apply(tx: Tx, { id, body, by }: GuardianStatement<'ticket'>): Promise<void> {
    const membership = await this.federation.current();
    const attempt = attemptFieldsOf(body);
    const isOwn = this.isOwn({ by }, membership);
    if (!isOwn) {
      const { size } = membership.getConfig(by.configId).config;
      const tickets = await this.counters.ticketsOn(tx, attempt);
      if (!size.hasApprovalQuorum(tickets.map(({ guardian }) => guardian))) return;
    }
    const { manifestId, path } = attempt;
    const guessLimit = await this.counters.headerLimit(tx, manifestId, path);
    const { limit } = await this.counters.read(tx, manifestId, path, guessLimit);
    const isCounted = await this.attempts.spend(tx, attempt, limit, isOwn ? id : null);
    if (isOwn && !isCounted) await this.keepOwn(tx, attempt, id, by.epoch);
  }

  /** Attaches this guardian's ticket to a number that a quorum spent first, so that no second one is signed. */
  private async keepOwn(tx: Tx, attempt: AttemptFields, id: string, epoch: number): Promise<void> {
    if (await this.attempts.addOwnTicket(tx, attempt, id)) return;
    const counted = (await this.attempts.find(tx, attempt.manifestId, attempt.path))?.lastAttempt;
    if (!counted) return;
    const before = (await this.federation.current()).findConfig(counted.configId)?.config;
    // The counted config is unknown if guardians rolled back from its epoch.
    if (before === undefined || before.epoch < epoch) await this.attempts.renew(tx, attempt, counted.configId, id);
  }
}
