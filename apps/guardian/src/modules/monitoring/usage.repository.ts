import { Injectable } from '@nestjs/common';
import { type BackupStatus, SUITE_2_MARK } from '@wardkeep/protocol/internal';
import { countRows, Database, kysely, type RowOf } from '../../platform/database/index.js';

const MAX_INVITES = 1000;

const FIGURES = {
  backups: 'integer',
  owners: 'integer',
  suite2Backups: 'integer',
  committedVersions: 'integer',
  stagedVersions: 'integer',
  quarantined: 'integer',
  underHeld: 'integer',
  payloads: 'integer',
  storedBytes: 'integer',
} as const;

const BY_INVITE = { inviteId: 'text?', owners: 'integer', backups: 'integer', storedBytes: 'integer' } as const;

const countVersions = (status: BackupStatus) => countRows('backups').where('status', '=', status);
const committedBackups = kysely
  .selectFrom('backups as b')
  .where('b.status', '=', 'committed')
  .select((eb) => eb.fn.count('b.backup_id').distinct().as('n'));
const suite2Backups = committedBackups.where('b.manifest', 'like', `%${SUITE_2_MARK}%`);

/** One statement, so that both counts are of the same moment. */
export const backupsBySuite = kysely.selectNoFrom([committedBackups.as('backups'), suite2Backups.as('suite2Backups')]);

/** Storage usage across tables. Uses Kysely, because Prisma's client cannot count distinct values over joins. */
@Injectable()
export class UsageRepository {
  constructor(private readonly database: Database) {}

  async count(): Promise<RowOf<typeof FIGURES>> {
    const undelivered = committedBackups
      .innerJoin('absent_parcels as a', 'a.manifest_id', 'b.manifest_id')
      .where('a.delivered_at', 'is', null);
    const query = backupsBySuite.select([
      // By identity: a person has a new key after each recovery, and may have one on each device.
      committedBackups
        .clearSelect()
        .select((eb) => eb.fn.count('b.lookup_tag').distinct().as('n'))
        .as('owners'),
      countVersions('committed').as('committedVersions'),
      countVersions('staged').as('stagedVersions'),
      countVersions('quarantined').as('quarantined'),
      undelivered.as('underHeld'),
      countRows('payloads').as('payloads'),
      kysely
        .selectFrom('backups')
        .select((eb) => eb.fn.coalesce(eb.fn.sum('stored_bytes'), eb.lit(0)).as('n'))
        .as('storedBytes'),
    ]);
    const figures = await this.database.first(query, FIGURES);
    if (figures === null) throw new Error('aggregate query returned no row');
    return figures;
  }

  /** Usage by invite, most owners first. `inviteId` is null for owners without an invite. */
  countByInvite(): Promise<RowOf<typeof BY_INVITE>[]> {
    const query = kysely
      .selectFrom('owners as o')
      .leftJoin('backups as b', (join) =>
        join.onRef('b.owner_key', '=', 'o.owner_key').on('b.status', '=', 'committed'),
      )
      .select((eb) => [
        'o.invite_id as inviteId',
        eb.fn.count('b.lookup_tag').distinct().as('owners'),
        eb.fn.count('b.backup_id').distinct().as('backups'),
        eb.fn.coalesce(eb.fn.sum('b.stored_bytes'), eb.lit(0)).as('storedBytes'),
      ]);
    return this.database.all(query.groupBy('o.invite_id').orderBy('owners', 'desc').limit(MAX_INVITES), BY_INVITE);
  }
}
