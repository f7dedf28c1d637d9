import { Injectable } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import type { Compilable } from 'kysely';
import { columnsOf, countRows, Database, insertIfAbsent, kysely, precompile, selectRows } from '../database/index.js';
import type { NewRow, RowOf, Tx } from '../database/index.js';

/** A message to be delivered at least once. */
export type OutboxMessage = {
  readonly kind: string;
  /** For example a guardian's index. The sender resolves it to a URL when it sends. */
  readonly destination: string;
  readonly payload: Uint8Array;
  /** A second message with the same key, while the first is waiting, is dropped. */
  readonly dedupeKey?: string;
  /** Earliest delivery, in Unix milliseconds. */
  readonly notBefore?: number;
  /** Latest useful delivery, in Unix milliseconds. */
  readonly expiresAt?: number;
};

const MESSAGE = { id: 'integer', kind: 'text', destination: 'text', payload: 'blob', attempts: 'integer' } as const;
const DUE = { due: 'integer?' } as const;

const BY_KIND = { kind: 'text', count: 'integer' } as const;
const PAUSE = { due_at: 'integer', payload: 'blob' } as const;

/** The due time of a message that waits for an operator: the latest time that a `Date` can hold. */
export const STOPPED = 8.64e15;

export type LeasedMessage = RowOf<typeof MESSAGE>;

/** Messages that a process must not start now. */
export type Busy = { readonly ids: readonly number[]; readonly destinations: readonly string[] };
type Selection = { readonly kinds: readonly string[]; readonly busy: Busy };

/** An expired message is never sent, although it is kept while the clock is in doubt. */
const unexpired = ({ kinds, busy }: Selection, now: number) =>
  kysely
    .selectFrom('outbox')
    .where('kind', 'in', kinds)
    .$if(busy.ids.length > 0, (query) => query.where('id', 'not in', busy.ids))
    .$if(busy.destinations.length > 0, (query) => query.where('destination', 'not in', busy.destinations))
    .where((eb) => eb.or([eb('expires_at', 'is', null), eb('expires_at', '>', now)]));
const leasable = (selection: Selection, now: number) =>
  unexpired(selection, now).select('id').where('due_at', '<=', now).where('leased_until', '<=', now);
const selectLeasable = precompile(leasable);
const selectAny = precompile(() => kysely.selectFrom('outbox').select('id'));
const selectExpired = precompile((now: number) =>
  kysely.selectFrom('outbox').select('id').where('expires_at', '<=', now),
);
const selectNextDue = precompile((selection: Selection, now: number) =>
  unexpired(selection, now).select((eb) => {
    const due = eb
      .case()
      .when('leased_until', '>', eb.ref('due_at'))
      .then(eb.ref('leased_until'))
      .else(eb.ref('due_at'));
    return eb.fn.min(due.end()).as('due');
  }),
);
const insertMessage = precompile((row: NewRow<'outbox'>) => insertIfAbsent('outbox', row));
const leaseDue = precompile((owner: string, selection: Selection, now: number, until: number, count: number) =>
  kysely
    .updateTable('outbox')
    .set({ leased_by: owner, leased_until: until })
    .where('id', 'in', leasable(selection, now).orderBy('due_at').orderBy('id').limit(count))
    .returning(columnsOf(MESSAGE)),
);
const deleteLeased = precompile((owner: string, id: number) =>
  kysely.deleteFrom('outbox').where('id', '=', id).where('leased_by', '=', owner),
);

/** Queued outgoing messages. Times are Unix milliseconds. */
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
    await tx.run(insertMessage(row));
  }

  async isEmpty(): Promise<boolean> {
    return !(await this.database.exists(selectAny()));
  }

  /** The number of queued messages of a kind, and the error of the newest one that failed. */
  async describe(kind: string): Promise<{ readonly waiting: number; readonly lastError: string | null }> {
    const query = kysely.selectFrom('outbox').select('last_error').where('kind', '=', kind);
    const rows = await this.database.all(query.orderBy('id'));
    return { waiting: rows.length, lastError: rows.findLast((row) => row.last_error !== null)?.last_error ?? null };
  }

  /** Counts by kind the messages that were queued before a time and have failed, except those whose dedupe key has a prefix. */
  async countFailing(queuedBefore: number, exceptPrefix: string): Promise<ReadonlyMap<string, number>> {
    const query = kysely
      .selectFrom('outbox')
      .select((eb) => ['kind', eb.fn.countAll().as('count')])
      .where('attempts', '>', 0)
      .where('created_at', '<', queuedBefore)
      .where((eb) => eb.or([eb('dedupe_key', 'is', null), eb('dedupe_key', 'not like', `${exceptPrefix}%`)]));
    const rows = await this.database.all(query.groupBy('kind'), BY_KIND);
    return new Map(rows.map(({ kind, count }) => [kind, count]));
  }

  countStopped(kinds: readonly string[]): Promise<number> {
    return this.database.scalar(countRows('outbox').where('kind', 'in', kinds).where('due_at', '=', STOPPED));
  }

  /** A pause is a row of a kind that has no sender. It is removed when it expires, like any message. */
  async insertPause(name: string, until: number, reason: string, now: number): Promise<void> {
    const pause = { kind: 'pause', destination: name, payload: utf8(reason), notBefore: until, expiresAt: until };
    await this.database.write((tx) => this.insert(tx, pause, now));
  }

  async findPause(name: string, now: number): Promise<{ readonly until: number; readonly reason: string } | null> {
    const query = selectRows('outbox', PAUSE).where('destination', '=', name).where('kind', '=', 'pause');
    const row = await this.database.first(query.where('due_at', '>', now).orderBy('due_at', 'desc'), PAUSE);
    return row === null ? null : { until: row.due_at, reason: fromUtf8(row.payload) };
  }

  async removePause(tx: Tx, name: string): Promise<void> {
    await tx.run(kysely.deleteFrom('outbox').where('destination', '=', name).where('kind', '=', 'pause'));
  }

  /** Leases up to `count` due messages to a process, longest due first. After `until`, any process may send them again. */
  async lease(
    owner: string,
    kinds: readonly string[],
    now: number,
    until: number,
    count: number,
    busy: Busy = { ids: [], destinations: [] },
  ): Promise<LeasedMessage[]> {
    if (kinds.length === 0 || count < 1) return [];
    if (!(await this.database.exists(selectLeasable({ kinds, busy }, now)))) return [];
    const query = leaseDue(owner, { kinds, busy }, now, until, Math.trunc(count));
    const rows = await this.database.write((tx) => tx.all(query, MESSAGE));
    return rows.sort((a, b) => a.id - b.id);
  }

  /** Extends a lease, if this process still has it. */
  async renew(owner: string, id: number, until: number): Promise<void> {
    const query = kysely.updateTable('outbox').set({ leased_until: until });
    await this.#write(query.where('id', '=', id).where('leased_by', '=', owner));
  }

  /** @returns Whether this process still had the lease. */
  async remove(owner: string, id: number): Promise<boolean> {
    return (await this.#write(deleteLeased(owner, id))) === 1;
  }

  /** Ends a lease and schedules a retry. A message that {@link resetFailed} reset during the attempt stays due. */
  async postpone(
    owner: string,
    { id, attempts }: Pick<LeasedMessage, 'id' | 'attempts'>,
    dueAt: number,
    error: string,
  ): Promise<void> {
    const query = kysely.updateTable('outbox').set((eb) => ({
      leased_by: null,
      leased_until: 0,
      attempts: eb('attempts', '+', 1),
      due_at: eb.case().when('attempts', '<', attempts).then(eb.ref('due_at')).else(eb.val(dueAt)).end(),
      last_error: error,
    }));
    await this.#write(query.where('id', '=', id).where('leased_by', '=', owner));
  }

  /** Makes failed messages due now, as if they had never been tried. */
  async resetFailed(tx: Tx, kinds: readonly string[], now: number): Promise<void> {
    const query = kysely.updateTable('outbox').set({ due_at: now, attempts: 0, last_error: null });
    await tx.run(query.where('attempts', '>', 0).where('kind', 'in', kinds));
  }

  /** Ends the lease of messages that were not attempted. */
  async release(owner: string, ids: readonly number[]): Promise<void> {
    if (ids.length === 0) return;
    const query = kysely.updateTable('outbox').set({ leased_by: null, leased_until: 0 });
    await this.#write(query.where('id', 'in', ids).where('leased_by', '=', owner));
  }

  async removeExpired(now: number): Promise<void> {
    if (!(await this.database.exists(selectExpired(now)))) return;
    await this.#write(kysely.deleteFrom('outbox').where('expires_at', '<=', now).where('leased_until', '<=', now));
  }

  /** Makes all messages for a destination due now, for example when it is reachable again. */
  async hurry(destination: string, now: number): Promise<void> {
    const query = kysely.updateTable('outbox').set({ due_at: now });
    await this.#write(query.where('destination', '=', destination).where('due_at', '>', now));
  }

  /** Makes all messages due now. Used after the clock was set back, which would otherwise prolong every wait. */
  async hurryAll(now: number): Promise<void> {
    const query = kysely.updateTable('outbox').set({ due_at: now, leased_until: 0 });
    const waiting = query.where((eb) => eb.or([eb('due_at', '>', now), eb('leased_until', '>', now)]));
    await this.#write(waiting.where('due_at', '<', STOPPED));
  }

  /** @returns When the next message is due, or null if none is queued. */
  async findNextDue(kinds: readonly string[], now: number, busy: Busy): Promise<number | null> {
    if (kinds.length === 0) return null;
    return (await this.database.first(selectNextDue({ kinds, busy }, now), DUE))?.due ?? null;
  }

  #write(query: Compilable): Promise<number> {
    return this.database.write((tx) => tx.run(query));
  }
}
