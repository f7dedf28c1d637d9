import { Injectable } from '@nestjs/common';
import type { LogQuery } from '@wardkeep/operator';
import type { GuardianStatement, GuardianStatementType, StatementType } from '@wardkeep/protocol/internal';
import { kysely, precompile, selectRows, TABLES } from '../../platform/database/index.js';
import type { Database, Reads, Row, RowOf, Tx } from '../../platform/database/index.js';
import { acceptedOf } from './accepted-statements.js';
import type { StatementBound } from './statement-handler.js';
import { type About, type AttachedRow, matches, queries, type StatementRow, type Types } from './statement-queries.js';

export type { StatementRow } from './statement-queries.js';
export type NewStatement = Omit<Row<'statements'>, 'seq' | 'log_index'>;

const LATEST = { type: 'text', last: 'integer' } as const;
const SUBJECT = { type: 'text', claim_id: 'text?' } as const;
/** Maximum number of changes reported to the admin app at once. */
const MAX_SUBJECTS = 500;
const ID = { id: 'text' } as const;
const SHARED = { id: 'text', log_index: 'integer', origin: 'text', bytes: 'integer' } as const;
const WIRE = { log_index: 'integer', text: 'text', attachments: 'text?', origin: 'text' } as const;
/** A shared statement's index in this node's log, where it came from, and its size. */
type SharedRow = RowOf<typeof SHARED>;
/** A logged statement with the JSON of its attachments. */
export type WireRow = RowOf<typeof WIRE>;

const PLACED = { seq: 'integer', id: 'text' } as const;
/** A statement's position in the order of arrival. */
export type PlacedRow = RowOf<typeof PLACED>;
const MANIFEST_ID = { manifest_id: 'text' } as const;
const CLAIM_ID = { claim_id: 'text' } as const;
const TAKE_OVER = { claim_id: 'text', backup_id: 'text', received_at: 'integer' } as const;
const EXCLUSIVE = { id: 'text', conflict_key: 'text' } as const;
const UNNUMBERED = { seq: 'integer', text: 'text' } as const;
const LEAF = { ...TABLES.statements.columns, log_index: 'integer' } as const;
/** A statement that has a leaf in the log. */
export type LeafRow = RowOf<typeof LEAF>;
const PAGED = { index: 'integer', text: 'text' } as const;

/** A signer and the subject of its statements. */
type SignedOn = { readonly signer_key: string } & Partial<Record<keyof About, string | null>>;

const insertStatements = precompile((rows: readonly NewStatement[]) =>
  kysely
    .insertInto('statements')
    .values(rows)
    .onConflict((oc) => oc.column('id').doNothing())
    .returning('id'),
);
const numberStatements = precompile((first: number, lastSeq: number) => {
  const position = kysely.fn.agg('row_number').over((over) => over.orderBy('seq'));
  const numbered = kysely
    .selectFrom('statements')
    .select((eb) => ['seq', eb.cast<number>(position, 'integer').as('position')])
    .where('log_index', 'is', null)
    .where('seq', '<=', lastSeq);
  return kysely
    .updateTable('statements')
    .from(numbered.as('numbered'))
    .set((eb) => ({
      log_index: eb(eb(eb.cast<number>(eb.val(first), 'integer'), '+', eb.ref('numbered.position')), '-', eb.lit(1)),
    }))
    .whereRef('statements.seq', '=', 'numbered.seq');
});
const selectUnnumbered = precompile(() => kysely.selectFrom('statements').select('seq').where('log_index', 'is', null));

/** Stored statements. Lists are in order of arrival on this node unless they say otherwise. */
@Injectable()
export class StatementRepository {
  /** Stores statements in the given order, skipping known ones. Returns the ids of the new ones. */
  async insertNew(tx: Tx, rows: readonly NewStatement[]): Promise<ReadonlySet<string>> {
    return new Set((await tx.all(insertStatements(rows), ID)).map((row) => row.id));
  }

  /** Statements with any of these conflict keys. */
  listConflicting(reader: Reads, keys: readonly string[]): Promise<RowOf<typeof EXCLUSIVE>[]> {
    return reader.all(queries.conflicting(keys), EXCLUSIVE);
  }

  /** Counts a signer's statements on a subject since a time. `unreferenced`: only those no other names as claim. */
  countOf(
    reader: Reads,
    about: SignedOn,
    type: StatementType,
    after: number,
    { unreferenced = false, sharedOnly = false }: Pick<StatementBound, 'unreferenced' | 'sharedOnly'> = {},
  ): Promise<number> {
    return reader.scalar(queries.count(about, type, after, unreferenced, sharedOnly));
  }

  list(
    reader: Reads,
    about: About,
    types?: StatementType | Types,
    options: { readonly limit?: number } = {},
  ): Promise<StatementRow[]> {
    return reader.all(queries.list(about, types, options.limit));
  }

  /** Statements with their attachments, shared or not. */
  listWhole(
    reader: Reads,
    about: About,
    types: Types,
  ): Promise<(StatementRow & Pick<Row<'statements'>, 'attachments'>)[]> {
    return reader.all(queries.whole(about, types));
  }

  /** Sets the bounds of the time at which a statement was accepted. */
  async setTimes(tx: Tx, id: string, times: Pick<StatementRow, 'received_at' | 'not_before'>): Promise<void> {
    await tx.run(kysely.updateTable('statements').set(times).where('id', '=', id));
  }

  /** Shared statements about a backup or one of its versions. */
  async listOnBackup(reader: Reads, backupId: string, manifestId: string, types: Types): Promise<AttachedRow[]> {
    return reader.all(queries.onBackup(backupId, manifestId, types));
  }

  /** All statements of a type that concerns the federation. `type` has no index; the condition on `manifest_id` selects one. */
  listOnFederation(reader: Reads, type: StatementType): Promise<StatementRow[]> {
    return this.list(reader, { manifest_id: null }, type);
  }

  /** As {@link listOnFederation}, for several types and after a sequence number. */
  listOnFederationAfter(reader: Reads, types: Types, after: number): Promise<(StatementRow & PlacedRow)[]> {
    return reader.all(queries.onFederationAfter(types, after));
  }

  listAfter(reader: Reads, types: Types, after: number, limit: number): Promise<(StatementRow & PlacedRow)[]> {
    return reader.all(queries.after(types, after, limit));
  }

  /** @returns 0 if there is no statement. */
  async lastSeq(reader: Reads): Promise<number> {
    return reader.scalar(queries.lastSeq());
  }

  /** When the last stored statement was received; 0 without one. */
  async lastReceivedAt(reader: Reads): Promise<number> {
    const last = await reader.first(kysely.selectFrom('statements').select('received_at').orderBy('seq', 'desc'));
    return last?.received_at ?? 0;
  }

  /** The last sequence number of each of these types that has a statement after `after`. */
  listLatestByType(reader: Reads, after: number, types: Types): Promise<RowOf<typeof LATEST>[]> {
    return reader.all(queries.latestByType(after, types), LATEST);
  }

  /** The distinct types and claims of the statements with a sequence number in (after, last]. */
  listSubjects(reader: Reads, after: number, last: number): Promise<RowOf<typeof SUBJECT>[]> {
    const query = selectRows('statements', SUBJECT).distinct().where('seq', '>', after).where('seq', '<=', last);
    return reader.all(query.limit(MAX_SUBJECTS));
  }

  async findKnown(reader: Reads, ids: readonly string[]): Promise<ReadonlySet<string>> {
    const rows = await reader.all(queries.known(ids));
    return new Set(rows.map((row) => row.id));
  }

  has(reader: Reads, id: string): Promise<boolean> {
    return reader.exists(queries.known([id]));
  }

  /** Shared statements with a log index in [from, size), except those that came from one peer. */
  listShared(reader: Reads, from: number, size: number, exceptPeer: number, limit: number): Promise<SharedRow[]> {
    const origins = [`peer/${exceptPeer}`, `relay/${exceptPeer}`];
    return reader.all(queries.shared(from, size, origins, limit), SHARED);
  }

  /** Shared statements with a log index in [from, size), in log order. Null selects all types. */
  pageShared(reader: Reads, from: number, size: number, limit: number, types: Types | null): Promise<WireRow[]> {
    return reader.all(queries.sharedPage(from, size, limit, types), WIRE);
  }

  /**
   * Shared statements about a claim, and about a backup or one of its versions.
   *
   * @param types - Types of statements about a backup that affect every claim on it.
   * @param after - The last sequence number that the caller already has.
   */
  listForQuorumRead(
    reader: Reads,
    { claimId, backupId, manifestId }: Readonly<Record<'claimId' | 'backupId' | 'manifestId', string>>,
    types: Types,
    after: number,
    limit: number,
  ): Promise<PlacedRow[]> {
    const about = { claim_id: claimId, backup_id: backupId, manifest_id: manifestId };
    return reader.all(queries.forQuorumRead(about, types, after, limit));
  }

  /** Guardians' statements of one type, attributed to the signer that they were verified for when they were accepted. */
  async accepted<T extends GuardianStatementType>(
    reader: Reads,
    type: T,
    about: About,
  ): Promise<GuardianStatement<T>[]> {
    return (await this.list(reader, about, type)).map((row) => acceptedOf(row, type));
  }

  /** @returns The envelope, or null if the statement is unknown. */
  async findText(reader: Reads, id: string): Promise<string | null> {
    return (await reader.first(queries.text(id)))?.text ?? null;
  }

  /** @returns The envelope and the JSON of its attachments, or null if the statement is unknown or of another type. */
  findWithAttachments(reader: Reads, id: string, type?: StatementType): Promise<AttachedRow | null> {
    return reader.first(queries.attached(id, type));
  }

  /** Claims under which guardians have overridden an owner key of a backup. */
  async listOverridden(reader: Reads, backupId: string): Promise<string[]> {
    const query = selectRows('statements', CLAIM_ID)
      .distinct()
      .where(matches({ backup_id: backupId }, 'override'));
    return (await reader.all(query, CLAIM_ID)).map((row) => row.claim_id);
  }

  /** Counts the versions that any of these keys has agreed to drop, because a restore lost them. */
  async countDroppedRenewals(reader: Reads, signerKeys: readonly string[]): Promise<number> {
    const query = selectRows('statements', MANIFEST_ID).distinct().where('signer_key', 'in', signerKeys);
    return (await reader.all(query.where('type', '=', 'renewal-lost'), MANIFEST_ID)).length;
  }

  /** Released claims that have transferred an owner key's versions to another key. */
  listTakeOvers(reader: Reads, ownerKey: string, limit: number): Promise<RowOf<typeof TAKE_OVER>[]> {
    return reader.all(queries.takeOvers(ownerKey, limit), TAKE_OVER);
  }

  /** Overwrites a damaged text, and damaged attachments if they are given and were not erased, with verified copies. */
  async restore(tx: Tx, { id, text }: Pick<StatementRow, 'id' | 'text'>, attachments: string | null): Promise<void> {
    const query = kysely.updateTable('statements').where('id', '=', id);
    await tx.run(query.set({ text }));
    if (attachments !== null) await tx.run(query.set({ attachments }).where('attachments', 'is not', null));
  }

  /** Takes a version's commits out of their backup's record, and returns their number. They stay known and logged. */
  detachCommits(tx: Tx, backupId: string, manifestId: string): Promise<number> {
    const about = matches({ backup_id: backupId, manifest_id: manifestId }, 'commit');
    return tx.run(kysely.updateTable('statements').set({ backup_id: null, manifest_id: null }).where(about));
  }

  /** Erases attachments. The signed text stays, so the log is unaffected. */
  async dropAttachments(tx: Tx, about: About, types: Types): Promise<void> {
    await tx.run(kysely.updateTable('statements').set({ attachments: null }).where(matches(about, types)));
  }

  /** Whether a statement has no leaf in the log yet. */
  async hasUnnumbered(reader: Reads): Promise<boolean> {
    return reader.exists(selectUnnumbered());
  }

  /** Statements without a leaf in the log. */
  listUnnumbered(reader: Reads, limit: number): Promise<RowOf<typeof UNNUMBERED>[]> {
    return reader.all(queries.unnumbered(limit));
  }

  /** Assigns log indexes from `first` on to the statements without one, up to `lastSeq`. Returns their number. */
  number(tx: Tx, first: number, lastSeq: number): Promise<number> {
    return tx.run(numberStatements(first, lastSeq));
  }

  /** Searches the log for operators, in log order. */
  listLeaves(database: Database, { after, limit, type, guardian, about }: LogQuery): Promise<LeafRow[]> {
    const where = {
      logIndex: { gte: after },
      ...(type === undefined ? {} : { type }),
      ...(guardian === undefined ? {} : { signerIndex: guardian }),
      ...(about === undefined
        ? {}
        : { OR: [{ id: about }, { claimId: about }, { manifestId: about }, { backupId: about }] }),
    };
    const query = { where, orderBy: { logIndex: 'asc' }, take: limit } as const;
    return database.read('statements', ({ statement }) => statement.findMany(query), LEAF);
  }

  /** Leaves with an index in [from, to), in log order. */
  listLeavesBetween(reader: Reads, from: number, to: number): Promise<RowOf<typeof PAGED>[]> {
    const query = kysely.selectFrom('statements').select(['log_index as index', 'text']);
    return reader.all(query.where('log_index', '>=', from).where('log_index', '<', to).orderBy('log_index'), PAGED);
  }

  async listTexts(reader: Reads, ids: readonly string[]): Promise<ReadonlyMap<string, string>> {
    const rows = await reader.all(kysely.selectFrom('statements').select(['id', 'text']).where('id', 'in', ids));
    return new Map(rows.map(({ id, text }) => [id, text]));
  }
}
