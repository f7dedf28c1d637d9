// How guesses are counted (docs/protocol/release.md). Each path of a backup version has one counter, shared by all
// claims and epochs. It advances when this guardian signs a ticket (`TicketService`) or sees a quorum of tickets
// (`TicketHandler`, `EvaluationService`), and never decreases. A guess that a release request proves correct does not
// count against the limit. Unlocks raise the limit for one claim.
import { Injectable } from '@nestjs/common';
import {
  findProvenTicket,
  guessLimitOf,
  isSameAttempt,
  isUnlockFor,
  limitInForce,
  parseEnvelopeOf,
  ticketOf,
  unlockOf,
  type AttemptCounter,
  type AttemptFields,
  type Path,
  type Ticket,
} from '@wardkeep/protocol/internal';
import { type Reads, together, type Tx } from '../../../platform/database/index.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import type { BackupSnapshot } from '../../claims/status/claim-snapshot.js';
import { findPath } from '../../backups/storage/stored-backup.js';
import { FederationService } from '../../membership/federation.service.js';
import { memoizeAccepted } from '../../statements/accepted-statements.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { GuessCounterRepository } from './guess-counter.repository.js';

/** A counter, and the id of this guardian's ticket for its last attempt number. */
export interface StoredCounter extends AttemptCounter {
  readonly ticketId: string | null;
}

const MAX_TICKETS = 2000;
const readTicket = memoizeAccepted('ticket', ticketOf, MAX_TICKETS);

/** Combines stored counters with the unlocks and tickets that affect them. */
@Injectable()
export class GuessCounterService {
  constructor(
    private readonly attempts: GuessCounterRepository,
    private readonly backups: BackupRepository,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
  ) {}

  /** `guessLimit` is the manifest's, before unlocks. Failed guesses on the versions `alongside` count too. */
  async read(
    reader: Reads,
    manifestId: string,
    path: Path,
    guessLimit: number,
    alongside: readonly string[] = [],
  ): Promise<StoredCounter> {
    const [elsewhere, row, successes] = await together([
      this.failuresOn(reader, alongside, path),
      this.attempts.find(reader, manifestId, path),
      this.attempts.countSuccesses(reader, manifestId, path),
    ]);
    if (row === null) {
      const limit = await this.limitOf(reader, manifestId, path, guessLimit);
      return { last: 0, lastAttempt: null, limit, successes: 0, elsewhere, ticketId: null };
    }
    return { ...row, limit: Math.max(row.limit, guessLimit), successes, elsewhere };
  }

  /** Reads a claimed backup's counter, with failures on its other claimable versions, and the claim's own cap and unlocks. */
  async readOf(reader: Reads, claimId: string, backup: BackupSnapshot): Promise<StoredCounter> {
    const { row, on, path, alongside, guessCap } = backup;
    const [counter, limit] = await together([
      this.read(reader, row.manifest_id, on, guessLimitOf(path), alongside),
      this.limitOf(reader, row.manifest_id, on, Math.min(guessLimitOf(path), guessCap ?? Infinity), claimId),
    ]);
    return { ...counter, limit: guessCap === null ? Math.max(counter.limit, limit) : limit };
  }

  /** Counts the attempt numbers of a version that this guardian has ticketed for a claim, across all epochs. */
  async countIssued(reader: Reads, { manifestId, claimId }: AttemptFields, self: number): Promise<number> {
    const rows = await this.statements.list(reader, { manifest_id: manifestId, claim_id: claimId }, 'ticket');
    const own = rows.map(readTicket).filter(({ guardian }) => guardian === self);
    return new Set(own.map(({ attempt }) => attempt.attempt)).size;
  }

  /** @returns The guess limit in the manifest, or 0 if this node does not know the backup. */
  async headerLimit(reader: Reads, manifestId: string, path: Path): Promise<number> {
    const manifest = await this.backups.findManifest(reader, manifestId);
    const header = manifest === null ? null : findPath(manifest, path);
    return header === null ? 0 : guessLimitOf(header);
  }

  /** Recomputes the limit from the manifest and the unlocks that serve every claim, and raises the stored limit to it. */
  async raiseLimit(tx: Tx, manifestId: string, path: Path, guessLimit: number): Promise<void> {
    await this.attempts.raiseLimit(tx, manifestId, path, await this.limitOf(tx, manifestId, path, guessLimit));
  }

  /** Rebuilds a counter from tickets, unlocks and release requests after a record transfer. It never decreases. */
  async recount(tx: Tx, manifestId: string, path: Path): Promise<void> {
    const membership = await this.federation.current();
    const limit = await this.limitOf(tx, manifestId, path, await this.headerLimit(tx, manifestId, path));
    await this.attempts.raiseLimit(tx, manifestId, path, limit);
    const rows = await this.statements.list(tx, { manifest_id: manifestId }, 'ticket');
    const tickets = rows.map(readTicket).filter(({ attempt }) => attempt.path === path);
    const { index } = this.federation.ownPosition(membership);
    // Own tickets of any key generation count, so that this guardian never signs one number for two guesses.
    for (const { attempt, statement } of tickets.filter(({ guardian }) => guardian === index))
      await this.attempts.spend(tx, attempt, limit, statement.id);
    const proven = findProvenTicket(tickets, membership);
    if (proven !== null) await this.attempts.spend(tx, proven.attempt, limit, null);
    for (const { text } of await this.statements.list(tx, { manifest_id: manifestId }, 'release-request')) {
      const { body } = parseEnvelopeOf(text, 'release-request');
      if (body.path === path) await this.attempts.addSuccess(tx, manifestId, path, body.attempt);
    }
  }

  /** Runs {@link recount} for every path on which a claim has guessed. */
  async recountClaim(tx: Tx, claimId: string): Promise<void> {
    const tickets = (await this.statements.list(tx, { claim_id: claimId }, 'ticket')).map(readTicket);
    const paths = new Map(tickets.map(({ attempt }) => [`${attempt.manifestId}/${attempt.path}`, attempt]));
    for (const { manifestId, path } of paths.values()) await this.recount(tx, manifestId, path);
  }

  /** Lists the known tickets for exactly this attempt, at most one per guardian. */
  async ticketsOn(reader: Reads, attempt: AttemptFields): Promise<Ticket[]> {
    const about = { manifest_id: attempt.manifestId, claim_id: attempt.claimId };
    const rows = await this.statements.list(reader, about, 'ticket');
    const same = rows
      .filter((row) => row.text.includes(attempt.alphaDigest))
      .map(readTicket)
      .filter((ticket) => isSameAttempt(ticket.attempt, attempt));
    return [...new Map(same.map((ticket) => [ticket.guardian, ticket])).values()];
  }

  private async failuresOn(reader: Reads, manifestIds: readonly string[], path: Path): Promise<number> {
    let failures = 0;
    for (const manifestId of manifestIds) {
      const last = (await this.attempts.find(reader, manifestId, path))?.last ?? 0;
      const successes = last === 0 ? 0 : await this.attempts.countSuccesses(reader, manifestId, path);
      failures += Math.max(0, last - successes);
    }
    return failures;
  }

  private async limitOf(
    reader: Reads,
    manifestId: string,
    path: Path,
    guessLimit: number,
    claimId: string | null = null,
  ): Promise<number> {
    const found = await this.statements.accepted(reader, 'unlock', { manifest_id: manifestId });
    const unlocks = found.map(unlockOf).filter((unlock) => unlock.path === path && isUnlockFor(unlock, claimId));
    return limitInForce(guessLimit, unlocks, await this.federation.current());
  }
}
