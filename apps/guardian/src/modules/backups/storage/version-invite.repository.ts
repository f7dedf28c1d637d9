import { Injectable } from '@nestjs/common';
import { BACKUP_STATUSES } from '@wardkeep/protocol/internal';
import { columnsOf, insertIfAbsent, kysely, precompile } from '../../../platform/database/index.js';
import type { NewRow, Reads, RowOf, Tx } from '../../../platform/database/index.js';
import { BACKUP } from './backup-rows.js';

const INVITE = { invite_id: 'text?', issuer_index: 'integer?', is_slip: 'integer?' } as const;
const OF_VERSION = { ...INVITE, manifest_id: 'text', needs_slip: 'integer?', revoked_at: 'integer?' } as const;
const OF_KEY = { ...INVITE, backup_id: 'text', lookup_tag: 'blob', revoked_at: 'integer?' } as const;
const UNCOMMITTED = {
  manifest_id: 'text',
  owner_key: 'text',
  status: BACKUP_STATUSES,
  stored_bytes: 'integer',
  staged_at: 'integer',
} as const;
export type UncommittedRow = RowOf<typeof UNCOMMITTED>;
const STANDING = { ...BACKUP, invite_id: 'text' } as const;

/** `invite_id` is null if the node knows of no invite. */
export type InviteColumns = RowOf<typeof INVITE>;

/** A version that predates the table has no row in it, and counts as admitted by its key's open invite. */
const withInvites = kysely
  .selectFrom('backups as b')
  .leftJoin('version_invites as v', 'v.manifest_id', 'b.manifest_id')
  .leftJoin('owners as o', 'o.owner_key', 'b.owner_key')
  .leftJoin('invites as i', (join) =>
    join.onRef('i.invite_id', '=', 'o.invite_id').on('i.identity_digest', 'is', null).on('v.manifest_id', 'is', null),
  )
  .leftJoin('invites as s', 's.invite_id', 'v.invite_id')
  .select((eb) => [
    eb.fn.coalesce('v.invite_id', 'i.invite_id').as('invite_id'),
    eb.fn.coalesce('v.issuer_index', 'i.issuer_index').as('issuer_index'),
    'v.is_slip',
    's.revoked_at',
  ]);
const ofVersions = withInvites.select(['b.manifest_id', 'o.needs_slip']);
const selectOfVersion = precompile((manifestId: string) => ofVersions.where('b.manifest_id', '=', manifestId));
const selectOfBackup = precompile((backupId: string, limit: number) =>
  ofVersions
    .where('b.backup_id', '=', backupId)
    .where('b.committed_at', 'is not', null)
    .orderBy('b.backup_version', 'desc')
    .limit(limit),
);
const selectOfKey = precompile((ownerKey: string) =>
  withInvites
    .select(['b.backup_id', 'b.lookup_tag'])
    .distinct()
    .where('b.owner_key', '=', ownerKey)
    .where((eb) =>
      eb.or([
        eb('v.manifest_id', 'is not', null),
        eb('b.committed_at', 'is not', null),
        eb('b.status', '!=', 'superseded'),
      ]),
    ),
);
const insert = precompile((row: NewRow<'version_invites'>) => insertIfAbsent('version_invites', row));

/** The invite under which each version was enrolled. */
@Injectable()
export class VersionInviteRepository {
  find(reader: Reads, manifestId: string): Promise<RowOf<typeof OF_VERSION> | null> {
    return reader.first(selectOfVersion(manifestId), OF_VERSION);
  }

  /** The versions that were ever committed, newest first, each with the need for slips of the key in force. */
  listOfBackup(reader: Reads, backupId: string, limit: number): Promise<RowOf<typeof OF_VERSION>[]> {
    return reader.all(selectOfBackup(backupId, limit), OF_VERSION);
  }

  /** The names and invites of all versions that a key has made or taken over, except those that have given their invite's use back. */
  listOfKey(reader: Reads, ownerKey: string): Promise<RowOf<typeof OF_KEY>[]> {
    return reader.all(selectOfKey(ownerKey), OF_KEY);
  }

  /** The committed versions that a few hundred slips admitted, and that are neither replaced nor deleted. A revoked slip has none. */
  listStanding(reader: Reads, inviteIds: readonly string[]): Promise<RowOf<typeof STANDING>[]> {
    const query = kysely
      .selectFrom('version_invites as v')
      .innerJoin('backups as b', 'b.manifest_id', 'v.manifest_id')
      .leftJoin('invites as s', 's.invite_id', 'v.invite_id')
      .select(['v.invite_id', ...columnsOf(BACKUP).map((column) => `b.${column}` as const)])
      .where('v.invite_id', 'in', inviteIds)
      // Written so that SQLite starts from the slips, and not from all committed versions.
      .where((eb) => eb(eb.fn.coalesce('b.status', eb.val('')), '=', 'committed'))
      .where('b.delete_at', 'is', null)
      .where('s.revoked_at', 'is', null);
    return reader.all(query, STANDING);
  }

  /**
   * The versions under an invite of those keys that have never had one committed under it, by key.
   *
   * @param isSlip - A slip has one use, which any committed version has spent, even if another key has taken that over.
   */
  listUncommitted(reader: Reads, inviteId: string, isSlip: boolean): Promise<UncommittedRow[]> {
    const under = kysely
      .selectFrom('version_invites as v')
      .innerJoin('backups as b', 'b.manifest_id', 'v.manifest_id')
      .where('v.invite_id', '=', inviteId);
    const enrolled = under.select('b.owner_key').where((eb) => eb.not(eb('b.committed_at', 'is', null)));
    const query = under
      .select(['b.manifest_id', 'b.owner_key', 'b.status', 'b.stored_bytes', 'b.staged_at'])
      .where((eb) => (isSlip ? eb.not(eb.exists(enrolled)) : eb('b.owner_key', 'not in', enrolled)));
    return reader.all(query.orderBy('b.owner_key'), UNCOMMITTED);
  }

  async drop(tx: Tx, manifestId: string): Promise<void> {
    await tx.run(kysely.deleteFrom('version_invites').where('manifest_id', '=', manifestId));
  }

  /** Keeps a row that exists. */
  async insert(tx: Tx, row: NewRow<'version_invites'>): Promise<void> {
    await tx.run(insert(row));
  }

  async dropAll(tx: Tx): Promise<void> {
    await tx.run(kysely.deleteFrom('version_invites'));
  }
}
