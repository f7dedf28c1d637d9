import { Injectable } from '@nestjs/common';
import { CLAIM_NOTIFICATION_EVENTS, DEATH_NOTICE_STATUSES, type Reminder } from '@wardkeep/protocol/internal';
import type { ExpressionBuilder } from 'kysely';
import { insertIfAbsent, kysely, precompile, selectRows, upsert } from '../../../platform/database/index.js';
import type { NewRow, Reads, RowOf, Tables, Tx } from '../../../platform/database/index.js';
import { LIVE } from '../../claims/claim-queries.js';

/** Events of a claim, of a death notice, and of a federation that is winding down. */
export const NOTIFICATION_EVENTS = [
  ...CLAIM_NOTIFICATION_EVENTS,
  ...DEATH_NOTICE_STATUSES,
  'afresh',
  'older',
  'closing',
  'unheard',
  'left-behind',
  'lost',
] as const;
export type NotificationEvent = (typeof NOTIFICATION_EVENTS)[number];

const EVENT = { event: NOTIFICATION_EVENTS, backup_id: 'text', created_at: 'integer' } as const;
const RESULT = { backup_id: 'text', recipient: 'text', sent_at: 'integer?' } as const;
const SUBJECT = { subject_id: 'text', event: NOTIFICATION_EVENTS } as const;

export interface Notification {
  /** Id of a claim or of a death notice, or `winding-down`. */
  readonly subjectId: string;
  readonly event: NotificationEvent;
  /** An empty id stands for all backups that the subject concerns. */
  readonly backupIds: readonly string[];
  /** Null for the first notification. */
  readonly reminder: Reminder | null;
  /** Set if the first notification is repeated, because the waiting period started again at this time. */
  readonly restartedAt?: number | undefined;
}

/** Stored rows of mail and throttled pushes that were given up, although a retry could succeed. A permanent rejection is stored with the SMTP command as its prefix. */
const isDropped = (eb: ExpressionBuilder<Tables, 'notices'>) =>
  eb.and([
    eb('refusal', 'is not', null),
    eb('refusal', 'not like', 'RCPT TO: %'),
    eb('recipient', 'not like', 'push/%').or('refusal', '=', 'push service responded with status 406'),
  ]);
const selectEvents = precompile((subjectId: string) =>
  selectRows('notices', EVENT).where('subject_id', '=', subjectId).where('recipient', '=', ''),
);
const selectRecipients = precompile((subjectId: string) =>
  kysely.selectFrom('notices').select('recipient').where('subject_id', '=', subjectId),
);
const insertNotice = precompile((row: NewRow<'notices'>) => insertIfAbsent('notices', row));
const updateNotices = (subjectId: string, event: string, recipient: string) =>
  kysely
    .updateTable('notices')
    .where('subject_id', '=', subjectId)
    .where('event', '=', event)
    .where('recipient', '=', recipient);

/** The recipient in the rows of a claimant's steps, whose `event` is the step's key. */
const CLAIMANT = 'claimant';

/** The event in the rows that mark a mail as sent by some guardian, whose `recipient` is the mark. */
const MARK = 'mark';

/** One row per event, with an empty recipient, and one more for each recipient who was notified of it. */
@Injectable()
export class NotificationRepository {
  listEvents(reader: Reads, subjectId: string): Promise<RowOf<typeof EVENT>[]> {
    return reader.all(selectEvents(subjectId), EVENT);
  }

  /** Everybody who was notified of any event of a subject. */
  async listRecipients(reader: Reads, subjectId: string): Promise<ReadonlySet<string>> {
    const rows = await reader.all(selectRecipients(subjectId));
    return new Set(rows.map(({ recipient }) => recipient).filter((recipient) => recipient !== ''));
  }

  /** Everybody for whom a notification of this event was queued after `since`. */
  async listRecent(reader: Reads, { subjectId, event }: Notification, since: number): Promise<string[]> {
    const query = kysely.selectFrom('notices').select('recipient').where('subject_id', '=', subjectId);
    const rows = await reader.all(query.where('event', '=', event).where('created_at', '>', since));
    return rows.map(({ recipient }) => recipient);
  }

  /** @returns Whether the notification is new for any backup, or its repeat is due. */
  async insert(tx: Tx, notification: Notification, recipient: string, now: number): Promise<boolean> {
    const { subjectId, event, backupIds, reminder, restartedAt } = notification;
    const dueAt = reminder?.dueAt ?? restartedAt;
    let added = 0;
    for (const backupId of backupIds) {
      const row = { subject_id: subjectId, event, backup_id: backupId, recipient, created_at: now };
      const isNew = (await tx.run(insertNotice(row))) === 1;
      if (isNew || (dueAt !== undefined && (await this.renew(tx, row, dueAt)))) added += 1;
    }
    return added > 0;
  }

  /** @returns Whether the last notification was before the repeat's due time. */
  private async renew(tx: Tx, row: NewRow<'notices'>, dueAt: number): Promise<boolean> {
    const changes = { created_at: row.created_at, sent_at: null, refusal: null };
    const query = updateNotices(row.subject_id, row.event, row.recipient).set(changes);
    return (await tx.run(query.where('backup_id', '=', row.backup_id).where('created_at', '<', dueAt))) === 1;
  }

  async saveResult(
    tx: Tx,
    { subjectId, event, backupIds }: Notification,
    recipient: string,
    result: { readonly sent_at: number } | { readonly refusal: string },
  ): Promise<void> {
    await tx.run(updateNotices(subjectId, event, recipient).set(result).where('backup_id', 'in', backupIds));
  }

  /** @returns Whether this node sees the claimant's step for the first time. */
  async insertStep(tx: Tx, claimId: string, key: string, now: number): Promise<boolean> {
    const row = { subject_id: claimId, event: key, backup_id: '', recipient: CLAIMANT, created_at: now };
    return (await tx.run(insertNotice(row))) === 1;
  }

  /** Records that some guardian has mailed a step to the claimant, or found that the mailbox does not exist. */
  async saveStepSent(tx: Tx, claimId: string, key: string, now: number): Promise<void> {
    await this.insertStep(tx, claimId, key, now);
    await tx.run(updateNotices(claimId, key, CLAIMANT).set({ sent_at: now }));
  }

  async listSentSteps(reader: Reads, claimId: string): Promise<string[]> {
    const query = kysely.selectFrom('notices').select('event').where('subject_id', '=', claimId);
    const rows = await reader.all(query.where('recipient', '=', CLAIMANT).where('sent_at', 'is not', null));
    return rows.map(({ event }) => event);
  }

  /** By backup id: when a channel accepted this node's message to a recipient about one of these events. */
  async listSent(
    reader: Reads,
    { subjectId, recipient }: { readonly subjectId: string; readonly recipient: string },
    events: readonly NotificationEvent[],
  ): Promise<ReadonlyMap<string, number>> {
    const query = selectRows('notices', RESULT).where('subject_id', '=', subjectId).where('event', 'in', events);
    const rows = await reader.all(query.where('recipient', '=', recipient), RESULT);
    return new Map(rows.flatMap((row) => (row.sent_at === null ? [] : [[row.backup_id, row.sent_at] as const])));
  }

  async saveMarks(tx: Tx, subjectId: string, marks: readonly string[], at: number): Promise<void> {
    const row = { subject_id: subjectId, event: MARK, backup_id: '', created_at: at, sent_at: at };
    for (const recipient of marks) await tx.run(upsert('notices', { ...row, recipient }));
  }

  /** The time of the latest of these marks; null if none is set. */
  async findMark(reader: Reads, subjectId: string, marks: readonly string[]): Promise<number | null> {
    const query = kysely.selectFrom('notices').select('created_at').where('subject_id', '=', subjectId);
    const marked = query.where('event', '=', MARK).where('backup_id', '=', '').where('recipient', 'in', marks);
    return (await reader.first(marked.orderBy('created_at', 'desc')))?.created_at ?? null;
  }

  async dropBefore(tx: Tx, subjectId: string, time: number): Promise<void> {
    await tx.run(kysely.deleteFrom('notices').where('subject_id', '=', subjectId).where('created_at', '<', time));
  }

  /** The claims that have not ended, and about which a message was permanently rejected. */
  async listRejectedClaims(reader: Reads, now: number): Promise<string[]> {
    const active = kysely
      .selectFrom('claims')
      .select('claim_id')
      .where((eb) => eb.or([eb('status', 'in', LIVE), eb('status', '=', 'released').and('expires_at', '>=', now)]));
    const query = kysely.selectFrom('notices').select('subject_id').distinct().where('refusal', 'is not', null);
    const rows = await reader.all(query.where('subject_id', 'in', active));
    return rows.map(({ subject_id: claimId }) => claimId);
  }

  /** The messages about a subject that were accepted or permanently rejected, oldest first. */
  listResults(reader: Reads, subjectId: string): Promise<RowOf<typeof RESULT>[]> {
    const query = selectRows('notices', RESULT)
      .where('subject_id', '=', subjectId)
      .where((eb) => eb('sent_at', 'is not', null).or('refusal', 'is not', null));
    return reader.all(query.orderBy('created_at'), RESULT);
  }

  /** Events with a message that is stored as dropped. */
  listDropped(reader: Reads): Promise<RowOf<typeof SUBJECT>[]> {
    return reader.all(selectRows('notices', SUBJECT).distinct().where(isDropped), SUBJECT);
  }

  /** Forgets the dropped mail of an event, so that its recipients count as not yet notified. */
  async forgetDropped(tx: Tx, subjectId: string, event: NotificationEvent): Promise<void> {
    const query = kysely.deleteFrom('notices').where('subject_id', '=', subjectId).where('event', '=', event);
    await tx.run(query.where(isDropped));
  }

  async drop(tx: Tx, subjectId: string): Promise<void> {
    await tx.run(kysely.deleteFrom('notices').where('subject_id', '=', subjectId));
  }
}
