import { Injectable } from '@nestjs/common';
import {
  isWordless,
  decideTicket,
  ticketQuotaDecision,
  guessesLeft,
  highestAttempt,
  type AttemptFields,
} from '@wardkeep/protocol/internal';
import { Database, together, type Tx } from '../../../platform/database/index.js';
import { requireAllowed } from '../../../platform/problem/index.js';
import { BackupPartRepository } from '../../backups/storage/backup-part.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { QuorumReadService } from '../../replication/quorum-read.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { attemptProblem } from '../attempt-problems.js';
import { ReleaseGateService } from '../release-gate.service.js';
import { AttemptCheckService } from './attempt-check.service.js';
import { GuessCounterRepository } from './guess-counter.repository.js';
import { GuessCounterService, type StoredCounter } from './guess-counter.service.js';

/**
 * Issues tickets. A ticket binds one attempt number to one blinded guess α, and none is issued beyond the guess limit
 * (docs/protocol/release.md).
 */
@Injectable()
export class TicketService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly quorumRead: QuorumReadService,
    private readonly parts: BackupPartRepository,
    private readonly statements: StatementRepository,
    private readonly intake: StatementService,
    private readonly gate: ReleaseGateService,
    private readonly conditions: AttemptCheckService,
    private readonly counters: GuessCounterService,
    private readonly attempts: GuessCounterRepository,
  ) {}

  /**
   * @param text - An `attempt-request`, signed by the claim's session key.
   * @returns This guardian's signed ticket for that attempt.
   * @throws ProblemError ATTEMPT_TAKEN (with proof of the last attempt), PATH_LOCKED, ATTEMPTS_TOO_MANY,
   *   PARTS_NOT_HELD, PEERS_NOT_ASKED, and as `AttemptCheckService`
   */
  async issue(text: string): Promise<string> {
    await this.readiness.ensure();
    const attempt = await this.conditions.readRequest(text);
    const { claimId, manifestId, path } = attempt;
    const { backup_id: backupId } = await this.gate.precheck(attempt);
    // A peer may know of a veto or rejection.
    await this.quorumRead.ensure({ claimId, backupId, manifestId });
    // Check the claim and spend the number in one transaction, so that no veto or rejection can arrive in between.
    return this.db.write(async (tx) => {
      const { epoch } = (await this.federation.current()).current;
      const [{ backup, counter }, parts] = await together([
        this.conditions.require(tx, attempt),
        this.parts.find(tx, manifestId, path, epoch),
      ]);
      if (parts === null) throw attemptProblem('PARTS_NOT_HELD', 'this guardian holds no parts of the backup');
      const { last, limit, lastAttempt, ticketId } = counter;
      switch (decideTicket(counter, attempt)) {
        case 'grant':
          if (isWordless(backup.path.unlock)) await this.requireFairShare(tx, attempt, last);
          return this.sign(tx, attempt, (id) => this.attempts.spend(tx, attempt, limit, id));
        case 'repeat':
          return ticketId === null ? this.repeatUnsigned(tx, attempt) : this.textOf(tx, ticketId);
        case 'renew':
          return this.sign(tx, attempt, (id) => this.attempts.renew(tx, attempt, lastAttempt?.configId ?? '', id));
        case 'taken':
          throw attemptProblem(
            'ATTEMPT_TAKEN',
            `attempt must be above ${String(last)}`,
            await this.proofOf(tx, counter),
          );
        case 'locked': {
          const most = highestAttempt(counter);
          const left = { limit: most, guessesLeft: guessesLeft(most, last) };
          const proof = await this.proofOf(tx, counter);
          throw attemptProblem('PATH_LOCKED', `path is locked after ${String(most)} guesses`, { ...left, ...proof });
        }
      }
    });
  }

  /** A `quorum` path has no guess limit, but its attempt numbers are finite and other heirs need some. */
  private async requireFairShare(tx: Tx, attempt: AttemptFields, last: number): Promise<void> {
    const { index } = this.federation.self(await this.federation.current());
    const given = await this.counters.countIssued(tx, attempt, index);
    requireAllowed(ticketQuotaDecision({ attempt: attempt.attempt, last, given }), attemptProblem);
  }

  /** Handles a number that a quorum already spent on this attempt. This guardian's ticket may be among theirs. */
  private async repeatUnsigned(tx: Tx, attempt: AttemptFields): Promise<string> {
    const { index } = this.federation.self(await this.federation.current());
    const own = (await this.counters.ticketsOn(tx, attempt)).find(({ guardian }) => guardian === index);
    return own?.statement.text ?? this.sign(tx, attempt, (id) => this.attempts.addOwnTicket(tx, attempt, id));
  }

  /** Spends the number and records the ticket in one transaction, so that it is on disk before it leaves the node. */
  private async sign(tx: Tx, attempt: AttemptFields, spend: (ticketId: string) => Promise<boolean>): Promise<string> {
    const ticket = await this.federation.sign('ticket', attempt);
    const [isSpent] = await together([
      spend(ticket.id),
      this.intake.take(tx, { statement: ticket, origin: 'self', skipEffects: true }),
    ]);
    if (!isSpent) throw new Error('guess counter changed during the transaction');
    return ticket.text;
  }

  /** Proves that the last number is spent, with this guardian's ticket or else those of the quorum that spent it. */
  private async proofOf(tx: Tx, { ticketId, lastAttempt }: StoredCounter): Promise<Record<string, unknown>> {
    if (ticketId !== null) return { ticket: await this.textOf(tx, ticketId) };
    if (lastAttempt === null) return {};
    return { tickets: (await this.counters.ticketsOn(tx, lastAttempt)).map(({ statement }) => statement.text) };
  }

  private async textOf(tx: Tx, id: string): Promise<string> {
    const text = await this.statements.findText(tx, id);
    if (text === null) throw new Error('ticket of a counted attempt is not recorded');
    return text;
  }
}
