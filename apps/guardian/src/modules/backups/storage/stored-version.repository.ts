// Read-only queries over stored versions, for integrity checks and for comparing holdings with peers.
import { Injectable } from '@nestjs/common';
import { BACKUP_STATUSES } from '@wardkeep/protocol/internal';
import { type ExpressionBuilder, sql } from 'kysely';
import { columnsOf, kysely, precompile, selectRows } from '../../../platform/database/index.js';
import type { Reads, RowOf, Shape, Tables } from '../../../platform/database/index.js';
import { UNINDEXED_STATUS } from './backup-queries.js';
import { SEALED } from './backup-rows.js';

const STORED = { ...SEALED, status: BACKUP_STATUSES, lookup_tag: 'blob' } as const satisfies Shape;
const WHOLE = { ...STORED, text: 'text?', recovery: 'blob?', inheritance: 'blob?' } as const satisfies Shape;
/** The columns of a version that can be verified, with the text of its epoch part and its sealed shares by path. */
export type StoredRow = RowOf<typeof WHOLE>;

const ID = { manifest_id: 'text' } as const satisfies Shape;
const COMMITTED = { committed_at: 'integer?' } as const satisfies Shape;
const HOLDING = { ...ID, holding: ['intact', 'lacking', 'retired', 'staged'] } as const satisfies Shape;
/** `lacking` is a version in force whose shares are missing or damaged here. */
export type HoldingRow = RowOf<typeof HOLDING>;

const selectInEpoch = precompile((manifestId: string, epoch: number) =>
  kysely
    .selectFrom('backups as b')
    .leftJoin('epoch_parts as e', (join) => join.onRef('e.manifest_id', '=', 'b.manifest_id').on('e.epoch', '=', epoch))
    .leftJoin('backup_parts as r', (join) =>
      join
        .onRef('r.manifest_id', '=', 'b.manifest_id')
        .on('r.path', '=', sql.lit('recovery'))
        .on('r.epoch', '=', epoch),
    )
    .leftJoin('backup_parts as i', (join) =>
      join
        .onRef('i.manifest_id', '=', 'b.manifest_id')
        .on('i.path', '=', sql.lit('inheritance'))
        .on('i.epoch', '=', epoch),
    )
    .select(columnsOf(STORED).map((column) => `b.${column}` as const))
    .select(['e.text', 'r.sealed as recovery', 'i.sealed as inheritance'])
    .where('b.manifest_id', '=', manifestId),
);

const selectFirstCommit = precompile((after: number) =>
  kysely
    .selectFrom('backups')
    .select('committed_at')
    .where('status', '=', 'committed')
    .where('committed_at', '>', after)
    .orderBy('committed_at'),
);

function isIntact(eb: ExpressionBuilder<Tables & { b: Tables['backups'] }, 'b'>, epoch: number) {
  const parts = eb
    .selectFrom('backup_parts as p')
    .select('p.epoch')
    .whereRef('p.manifest_id', '=', 'b.manifest_id')
    .where('p.epoch', '=', epoch);
  const damage = eb
    .selectFrom('settings as s')
    .select('s.key')
    .where('s.key', '=', eb(eb.val('damaged-version/'), '||', eb.ref('b.manifest_id')).$castTo<string>())
    .where('s.value', 'not in', ['earlier-part', 'plan-key', 'earlier-part plan-key']);
  return eb.and([eb('b.status', '=', 'committed'), eb.exists(parts), eb.not(eb.exists(damage))]);
}

/** Pages are in the database's own order of manifest ids, which differs between engines. */
@Injectable()
export class StoredVersionRepository {
  find(reader: Reads, manifestId: string): Promise<RowOf<typeof STORED> | null> {
    return reader.first(selectRows('backups', STORED).where('manifest_id', '=', manifestId), STORED);
  }

  /** One query, because a scrub runs it for every version. */
  async findInEpoch(reader: Reads, manifestId: string, epoch: number): Promise<StoredRow | null> {
    return reader.first(selectInEpoch(manifestId, epoch), WHOLE);
  }

  /** Ids only, so that an unreadable row cannot fail a whole page. */
  async pageIds(reader: Reads, statuses: readonly StoredRow['status'][], after: string, limit: number) {
    const query = kysely.selectFrom('backups').select('manifest_id').where('manifest_id', '>', after);
    const rows = await reader.all(query.where(UNINDEXED_STATUS, 'in', statuses).orderBy('manifest_id').limit(limit));
    return rows.map((row) => row.manifest_id);
  }

  /** Ids of the backups that have a version from before a time, and a commit that arrived after that version's. */
  async pageRenewed(reader: Reads, before: number, after: string, limit: number): Promise<string[]> {
    const query = kysely
      .selectFrom('backups as b')
      .select('b.backup_id')
      .distinct()
      .where('b.backup_id', '>', after)
      .where(UNINDEXED_STATUS, '=', 'committed')
      .where('b.committed_at', '<=', before)
      .where((eb) =>
        eb.exists(
          eb
            .selectFrom('statements as s')
            .select('s.id')
            .whereRef('s.backup_id', '=', 'b.backup_id')
            .where('s.type', '=', 'commit')
            .whereRef('s.manifest_id', '!=', 'b.manifest_id')
            .whereRef('s.received_at', '>=', 'b.committed_at'),
        ),
      );
    const rows = await reader.all(query.orderBy('b.backup_id').limit(limit), { backup_id: 'text' } as const);
    return rows.map((row) => row.backup_id);
  }

  /** Those of some versions that are committed, and those that also have an epoch's shares and no damage mark. */
  async listHeld(reader: Reads, manifestIds: readonly string[], epoch: number) {
    const query = kysely
      .selectFrom('backups as b')
      .select((eb) => [
        'b.manifest_id',
        eb.case().when(isIntact(eb, epoch)).then('intact').else('lacking').end().as('holding'),
      ])
      .where('b.manifest_id', 'in', manifestIds)
      .where(UNINDEXED_STATUS, '=', 'committed');
    const rows = await reader.all(query, HOLDING);
    const intact = rows.filter(({ holding }) => holding === 'intact');
    return { committed: rows.map((row) => row.manifest_id), intact: intact.map((row) => row.manifest_id) };
  }

  /** Those of some versions that were erased without ever being committed here. */
  async listAbandoned(reader: Reads, manifestIds: readonly string[]): Promise<string[]> {
    const query = kysely
      .selectFrom('backups')
      .select('manifest_id')
      .where('manifest_id', 'in', manifestIds)
      .where(UNINDEXED_STATUS, '=', 'superseded')
      .where('committed_at', 'is', null);
    return (await reader.all(query)).map((row) => row.manifest_id);
  }

  /** When the first version after a time was committed here, from one index lookup. */
  async findFirstCommit(reader: Reads, after: number | null): Promise<number | null> {
    return (await reader.first(selectFirstCommit(after ?? 0)))?.committed_at ?? null;
  }

  /** The latest commit of a renewal whose predecessor is not intact here: it was missed, erased or never committed. */
  async findLastGap(reader: Reads, epoch: number): Promise<number | null> {
    const predecessor = kysely
      .selectFrom('backups as b')
      .select('b.manifest_id')
      .where('b.backup_id', '=', sql.ref<string>('renewal.backup_id'))
      .where((eb) => eb('b.backup_version', '=', eb(sql.ref<number>('renewal.backup_version'), '-', eb.lit(1))))
      .where((eb) => isIntact(eb, epoch));
    const query = kysely
      .selectFrom('backups as renewal')
      .select('renewal.committed_at')
      .where('renewal.status', '=', 'committed')
      .where('renewal.backup_version', '>', 1)
      .where((eb) => eb.not(eb.exists(predecessor)));
    const row = await reader.first(query.orderBy('renewal.committed_at', 'desc'), COMMITTED);
    return row?.committed_at ?? null;
  }

  /** The state of each version in an epoch, according to the stored damage marks. */
  pageHoldings(reader: Reads, epoch: number, after: string, limit: number): Promise<HoldingRow[]> {
    const query = kysely.selectFrom('backups as b').select((eb) => {
      const holding = eb
        .case()
        .when('b.status', '=', 'staged')
        .then('staged')
        .when(eb('b.status', 'in', ['superseded', 'deleted']).or('b.delete_at', 'is not', null))
        .then('retired')
        .when(isIntact(eb, epoch))
        .then('intact')
        .else('lacking')
        .end();
      return ['b.manifest_id', holding.as('holding')];
    });
    return reader.all(query.where('b.manifest_id', '>', after).orderBy('b.manifest_id').limit(limit), HOLDING);
  }
}
