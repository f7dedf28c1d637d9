// Guess counters and successful attempts. A counter only rises, and only by a compare-and-set whose row count is checked
// (`spend`). That is what enforces the guess limit.
import { Injectable } from '@nestjs/common';
import { type AttemptFields, type Path, PATHS, statementIdField } from '@wardkeep/protocol/internal';
import {
  countRows,
  insertIfAbsent,
  kysely,
  precompile,
  selectRows,
  TABLES,
  together,
} from '../../../platform/database/index.js';
import type { Reads, Tx } from '../../../platform/database/index.js';

const ATTEMPT = { ...TABLES.attempts.columns, path: PATHS } as const;

interface CounterRow {
  readonly last: number;
  /** The limit when it was last raised, without the allowance for successful attempts. */
  readonly limit: number;
  readonly lastAttempt: AttemptFields | null;
  /** This node's ticket for the last attempt. */
  readonly ticketId: string | null;
}

const selectCounter = precompile((manifestId: string, path: Path) =>
  selectRows('attempts').where('manifest_id', '=', manifestId).where('path', '=', path),
);
const countSuccesses = precompile((manifestId: string, path: Path) =>
  countRows('attempt_successes').where('manifest_id', '=', manifestId).where('path', '=', path),
);
const insertCounter = precompile((manifestId: string, path: Path, limit: number) =>
  insertIfAbsent('attempts', { manifest_id: manifestId, path, last: 0, guess_limit: limit }),
);
const updateCounter = (manifestId: string, path: Path) =>
  kysely.updateTable('attempts').where('manifest_id', '=', manifestId).where('path', '=', path);
/** Updates a counter only if this attempt is its last. */
const updateLast = ({ manifestId, path, attempt, claimId, alphaDigest }: AttemptFields) =>
  updateCounter(manifestId, path)
    .where('last', '=', attempt)
    .where('claim_id', '=', claimId)
    .where('alpha_digest', '=', alphaDigest);
const spendAttempt = precompile((fields: AttemptFields, ticketId: string | null) => {
  const { manifestId, path, attempt, claimId, alphaDigest, configId } = fields;
  return updateCounter(manifestId, path)
    .set({ last: attempt, alpha_digest: alphaDigest, config_id: configId, claim_id: claimId, ticket_id: ticketId })
    .where('last', '<', attempt);
});
const insertSuccess = precompile((manifestId: string, path: Path, attempt: number) => {
  const spent = kysely
    .selectFrom('attempts')
    .select((eb) => ['manifest_id', 'path', eb.cast(eb.val(attempt), 'integer').as('attempt')])
    .where('manifest_id', '=', manifestId)
    .where('path', '=', path)
    .where('last', '>=', attempt);
  const insert = kysely.insertInto('attempt_successes').columns(['manifest_id', 'path', 'attempt']).expression(spent);
  return insert.onConflict((oc) => oc.doNothing());
});

/** One counter for each path of a version, across claims and epochs. */
@Injectable()
export class GuessCounterRepository {
  /** @returns Null before the first attempt and the first unlock. */
  async find(reader: Reads, manifestId: string, path: Path): Promise<CounterRow | null> {
    const row = await reader.first(selectCounter(manifestId, path), ATTEMPT);
    if (row === null) return null;
    const { last, guess_limit: limit, ticket_id: ticketId, alpha_digest: alphaDigest } = row;
    if (row.config_id === null || row.claim_id === null || alphaDigest === null)
      return { last, limit, lastAttempt: null, ticketId };
    const [configId, claimId] = [statementIdField.parse(row.config_id), statementIdField.parse(row.claim_id)];
    const version = { manifestId: statementIdField.parse(row.manifest_id), path: row.path };
    return { last, limit, lastAttempt: { ...version, configId, claimId, attempt: last, alphaDigest }, ticketId };
  }

  /** Counts the attempts that a release proved correct. */
  countSuccesses(reader: Reads, manifestId: string, path: Path): Promise<number> {
    return reader.scalar(countSuccesses(manifestId, path));
  }

  /**
   * Spends an attempt number.
   *
   * @param limit - The current limit, used if the counter is new.
   * @param ticketId - This node's ticket, or null if a quorum's tickets prove the number.
   * @returns Whether the number was still unspent on this node.
   */
  async spend(tx: Tx, attempt: AttemptFields, limit: number, ticketId: string | null): Promise<boolean> {
    const [, changed] = await together([
      tx.run(insertCounter(attempt.manifestId, attempt.path, limit)),
      tx.run(spendAttempt(attempt, ticketId)),
    ]);
    return changed === 1;
  }

  /** Adds this node's ticket to an attempt that a quorum has spent. True if it was the last and had no ticket. */
  async addOwnTicket(tx: Tx, attempt: AttemptFields, ticketId: string): Promise<boolean> {
    const query = updateLast(attempt).set({ ticket_id: ticketId }).where('config_id', '=', attempt.configId);
    return (await tx.run(query.where('ticket_id', 'is', null))) === 1;
  }

  /**
   * Replaces the ticket of the last attempt, for the same α, with one of a later config. The count does not change.
   *
   * @param from - The config in which the attempt was counted so far.
   * @returns Whether that attempt was still the last.
   */
  async renew(tx: Tx, attempt: AttemptFields, from: string, ticketId: string): Promise<boolean> {
    const changes = { config_id: attempt.configId, ticket_id: ticketId };
    return (await tx.run(updateLast(attempt).set(changes).where('config_id', '=', from))) === 1;
  }

  /** Raises the stored limit; it never falls. */
  async raiseLimit(tx: Tx, manifestId: string, path: Path, limit: number): Promise<void> {
    await tx.run(insertCounter(manifestId, path, limit));
    await tx.run(updateCounter(manifestId, path).set({ guess_limit: limit }).where('guess_limit', '<', limit));
  }

  /** Records a spent attempt as successful: a signature by the claim key proves knowledge of the memorable information. */
  async addSuccess(tx: Tx, manifestId: string, path: Path, attempt: number): Promise<void> {
    await tx.run(insertSuccess(manifestId, path, attempt));
  }
}
