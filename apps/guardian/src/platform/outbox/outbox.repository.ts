import { Injectable } from '@nestjs/common';
import { Database, type Tx } from '../database/database.js';
import type { RowOf } from '../database/shape.js';

/** A message to be delivered at least once. */
export type OutboxMessage = {
  readonly kind: string;
  /** For example a guardian's index; senders make a URL of it at the time of sending. */
  readonly destination: string;
  readonly payload: Uint8Array;
  /** A second message with the same key, while the first is waiting, is dropped. */
  readonly dedupeKey?: string;
  /** Milliseconds since the Unix epoch, before which it is not sent. */
  readonly notBefore?: number;
  /** Milliseconds since the Unix epoch, after which delivery is pointless. */
  readonly expiresAt?: number;
};

const MESSAGE = { id: 'integer', kind: 'text', destination: 'text', payload: 'blob', attempts: 'integer' } as const;
const ID = { id: 'integer' } as const;
const DUE = { due: 'integer?' } as const;
const ERROR = { last_error: 'text?' } as const;

/** A message leased to this process. */
export type LeasedMessage = RowOf<typeof MESSAGE>;

/** Rows of the outbox. The worker reads them by SQL: it looks every few seconds as long as the node runs. */
@Injectable()
export class OutboxRepository {
  constructor(private readonly database: Database) {}

  async insert(tx: Tx, message: OutboxMessage, now: number): Promise<void> {
    const row = {
      kind: message.kind,
      destination: message.destination,
      dedupe_key: message.dedupeKey ?? null,
      payload: message.payload,
      created_at: now,
      due_at: Math.max(now, message.notBefore ?? now),
      expires_at: message.expiresAt ?? null,
    };
    await tx.insert('outbox', row, 'ignore');
  }

  /** @returns How many of a kind wait, and what kept the last of them from being delivered. */
  async describe(kind: string): Promise<{ readonly waiting: number; readonly lastError: string | null }> {
    const rows = await this.database.list('outbox', { kind }, { shape: ERROR, orderBy: 'id' });
    return { waiting: rows.length, lastError: rows.findLast((row) => row.last_error !== null)?.last_error ?? null };
  }

  /**
   * Leases messages that are due, the oldest of each destination first.
   *
   * @param owner - This process.
   * @param kinds - Kinds that it can send.
   * @param now - Milliseconds since the Unix epoch.
   * @param until - End of the lease: whoever comes then may send again.
   * @param count - Most messages.
   * @returns The messages; nobody else has them before the lease ends.
   */
  async lease(
    owner: string,
    kinds: readonly string[],
    now: number,
    until: number,
    count: number,
  ): Promise<LeasedMessage[]> {
    if (kinds.length === 0 || count < 1) return [];
    const marks = kinds.map(() => '?').join();
    const due = `due_at <= ? AND leased_until <= ? AND kind IN (${marks})`;
    const sql = `SELECT id FROM outbox WHERE ${due} LIMIT 1`;
    const waiting = await this.database.query(sql, [now, now, ...kinds], ID);
    if (waiting.length === 0) return [];
    const rows = await this.database.write((tx) =>
      tx.query(
        `UPDATE outbox SET leased_by = ?, leased_until = ? WHERE id IN (
           SELECT id FROM outbox WHERE ${due} ORDER BY due_at, id LIMIT ${String(Math.trunc(count))}
         ) RETURNING id, kind, destination, payload, attempts`,
        [owner, until, now, now, ...kinds],
        MESSAGE,
      ),
    );
    return rows.sort((a, b) => a.id - b.id);
  }

  /** @returns Whether this process still had the lease. */
  async remove(owner: string, id: number): Promise<boolean> {
    return (await this.database.write((tx) => tx.delete('outbox', { id, leased_by: owner }))) === 1;
  }

  /** Gives a message back, to be sent later. One that {@link resetFailed} reached during the attempt stays due. */
  async postpone(
    owner: string,
    { id, attempts }: Pick<LeasedMessage, 'id' | 'attempts'>,
    dueAt: number,
    error: string,
  ): Promise<void> {
    await this.database.write((tx) =>
      tx.execute(
        `UPDATE outbox SET leased_by = NULL, leased_until = 0, attempts = attempts + 1,
           due_at = CASE WHEN attempts < ? THEN due_at ELSE ? END, last_error = ?
         WHERE id = ? AND leased_by = ?`,
        [attempts, dueAt, error, id, owner],
      ),
    );
  }

  /** Makes failed messages due now, as if they had never been tried. */
  async resetFailed(tx: Tx, kinds: readonly string[], now: number): Promise<void> {
    const marks = kinds.map(() => '?').join();
    const sql = `UPDATE outbox SET due_at = ?, attempts = 0, last_error = NULL WHERE attempts > 0 AND kind IN (${marks})`;
    await tx.execute(sql, [now, ...kinds]);
  }

  /** Gives back what was leased but not tried. */
  async release(owner: string, ids: readonly number[]): Promise<void> {
    if (ids.length === 0) return;
    const free = { leased_by: null, leased_until: 0 };
    await this.database.write((tx) => tx.update('outbox', free, { id: ids, leased_by: owner }));
  }

  /** Drops what nobody waits for any more. */
  async removeExpired(now: number): Promise<void> {
    const [expired] = await this.database.query('SELECT id FROM outbox WHERE expires_at <= ? LIMIT 1', [now], ID);
    if (expired === undefined) return;
    await this.database.write((tx) =>
      tx.execute('DELETE FROM outbox WHERE expires_at <= ? AND leased_until <= ?', [now, now]),
    );
  }

  /** Makes everything for a destination due now, for example when it has been heard of again. */
  async hurry(destination: string, now: number): Promise<void> {
    await this.database.write((tx) =>
      tx.execute('UPDATE outbox SET due_at = ? WHERE destination = ? AND due_at > ?', [now, destination, now]),
    );
  }

  /** Makes everything due now: the clock was set back, and what was to be waited for would take as much longer. */
  async hurryAll(now: number): Promise<void> {
    await this.database.write((tx) =>
      tx.execute('UPDATE outbox SET due_at = ?, leased_until = 0 WHERE due_at > ? OR leased_until > ?', [
        now,
        now,
        now,
      ]),
    );
  }

  /** @returns When the next message is due, or null when none waits. */
  async findNextDue(kinds: readonly string[]): Promise<number | null> {
    if (kinds.length === 0) return null;
    const marks = kinds.map(() => '?').join();
    const sql = `SELECT MIN(CASE WHEN leased_until > due_at THEN leased_until ELSE due_at END) AS due
                 FROM outbox WHERE kind IN (${marks})`;
    const [row] = await this.database.query(sql, kinds, DUE);
    return row?.due ?? null;
  }
}
