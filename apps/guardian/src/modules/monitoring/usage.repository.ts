import { Injectable } from '@nestjs/common';
import { sql, type SqlBool } from 'kysely';
import { type BackupStatus, SUITE_2_MARK } from '@wardkeep/protocol/internal';
import { countRows, Database, kysely, type RowOf } from '../../platform/database/index.js';
import { Pacer } from '../../platform/tasks/pacer.js';
import { UNINDEXED_STATUS } from '../backups/storage/backup-queries.js';

const MAX_INVITES = 1000;
const MAX_NEARLY_FULL = 200;
/** A query blocks a SQLite node while it runs. This many versions take a few milliseconds. */
const VERSIONS_PER_RANGE = 200;

const FROM_INDEXES = {
  committedVersions: 'integer',
  stagedVersions: 'integer',
  quarantined: 'integer',
  underHeld: 'integer',
  payloads: 'integer',
} as const;
const AMOUNTS = { owners: 'integer', backups: 'integer', storedBytes: 'integer' } as const;
const TOTALS = { ...AMOUNTS, suite2Backups: 'integer' } as const;
const BY_INVITE = { ...AMOUNTS, inviteId: 'text?' } as const;
const NEARLY_FULL = {
  ownerKey: 'text',
  usedBytes: 'integer',
  quotaBytes: 'integer',
  largestBytes: 'integer',
  inviteLabel: 'text?',
} as const;
const TAG = { lookup_tag: 'blob' } as const;

type InviteUsage = RowOf<typeof BY_INVITE>;
interface Usage extends RowOf<typeof FROM_INDEXES>, RowOf<typeof TOTALS> {
  /** Most owners first. `inviteId` is null for owners without an invite. */
  readonly byInvite: InviteUsage[];
}

/** The versions whose lookup tags lie above `after`, up to and including `last`. Null is no bound. */
interface Range {
  readonly after: Uint8Array | null;
  readonly last: Uint8Array | null;
}

function versionsIn({ after, last }: Range) {
  const all = kysely.selectFrom('backups as b');
  const later = after === null ? all : all.where('b.lookup_tag', '>', after);
  return last === null ? later : later.where('b.lookup_tag', '<=', last);
}

const isCommitted = sql<SqlBool>`b.status = 'committed'`;
/** A backup counts at its newest committed version, because a change of name puts its versions into different ranges. */
const isCurrent = sql<SqlBool>`${isCommitted} and not exists (
  select 1 from backups as newer
  where newer.backup_id = b.backup_id and newer.backup_version > b.backup_version and coalesce(newer.status, '') = 'committed'
)`;
/** By identity: a person has a new key after each recovery, and may have one on each device. */
const owners = sql`count(distinct case when ${isCommitted} then b.lookup_tag end)`.as('owners');
const backups = sql`count(case when ${isCurrent} then 1 end)`.as('backups');

function totalsIn(range: Range) {
  return versionsIn(range).select([
    owners,
    backups,
    sql`count(case when ${isCurrent} and b.manifest like ${`%${SUITE_2_MARK}%`} then 1 end)`.as('suite2Backups'),
    sql`coalesce(sum(b.stored_bytes), 0)`.as('storedBytes'),
  ]);
}

function invitesIn(range: Range) {
  const storedBytes = sql`coalesce(sum(case when ${isCommitted} then b.stored_bytes end), 0)`.as('storedBytes');
  // A left join, so that SQLite starts from the range and not from all owners.
  return versionsIn(range)
    .leftJoin('owners as o', 'o.owner_key', 'b.owner_key')
    .select(['o.invite_id as inviteId', owners, backups, storedBytes])
    .groupBy('o.invite_id');
}

const countVersions = (status: BackupStatus) => countRows('backups').where('status', '=', status);
const undelivered = kysely.selectFrom('absent_parcels').select('manifest_id').where('delivered_at', 'is', null);
const fromIndexes = kysely.selectNoFrom([
  countVersions('committed').as('committedVersions'),
  countVersions('staged').as('stagedVersions'),
  countVersions('quarantined').as('quarantined'),
  kysely
    .selectFrom('backups')
    .where('manifest_id', 'in', undelivered)
    .where(UNINDEXED_STATUS, '=', 'committed')
    .select((eb) => eb.fn.count('backup_id').distinct().as('n'))
    .as('underHeld'),
  countRows('payloads').as('payloads'),
]);

/** No version is larger than all of them together, so only owners who use over half of their quota cost a second look. */
const nearlyFull = kysely
  .selectFrom('owners as o')
  .leftJoin('invites as i', 'i.invite_id', 'o.invite_id')
  .select([
    'o.owner_key as ownerKey',
    'o.used_bytes as usedBytes',
    'o.quota_bytes as quotaBytes',
    'i.label as inviteLabel',
    sql`(select coalesce(max(b.stored_bytes), 0) from backups as b
      where b.owner_key = o.owner_key and coalesce(b.status, '') = 'committed')`.as('largestBytes'),
  ])
  .where(sql<SqlBool>`2 * o.used_bytes > o.quota_bytes`)
  .orderBy(sql`o.quota_bytes - o.used_bytes`)
  .limit(MAX_NEARLY_FULL);

/** Storage usage across tables. Uses Kysely, because Prisma's client cannot count distinct values over joins. */
@Injectable()
export class UsageRepository {
  constructor(private readonly database: Database) {}

  /** Reads every version, one range of identities at a time, and gives way to requests between ranges. */
  async count(versionsPerRange = VERSIONS_PER_RANGE): Promise<Usage> {
    const totals = { owners: 0, backups: 0, suite2Backups: 0, storedBytes: 0 };
    const invites = new Map<string | null, InviteUsage>();
    for await (const range of this.#ranges(versionsPerRange)) {
      for (const found of await this.database.all(totalsIn(range), TOTALS)) {
        Object.assign(totals, add(totals, found));
        totals.suite2Backups += found.suite2Backups;
      }
      for (const found of await this.database.all(invitesIn(range), BY_INVITE)) {
        const earlier = invites.get(found.inviteId);
        invites.set(found.inviteId, earlier === undefined ? found : { ...found, ...add(earlier, found) });
      }
    }
    const counts = await this.database.first(fromIndexes, FROM_INDEXES);
    if (counts === null) throw new Error('aggregate query returned no row');
    const byInvite = [...invites.values()].sort((a, b) => b.owners - a.owners).slice(0, MAX_INVITES);
    return { ...totals, ...counts, byInvite };
  }

  /** The owner keys with a version, whose quota alone has no room for another of the same size. The fullest come first. */
  async listNearlyFull(): Promise<RowOf<typeof NEARLY_FULL>[]> {
    const owners = await this.database.all(nearlyFull, NEARLY_FULL);
    return owners.filter((each) => each.largestBytes > 0 && each.usedBytes + each.largestBytes > each.quotaBytes);
  }

  /** All versions of one identity fall into one range. */
  async *#ranges(size: number): AsyncGenerator<Range> {
    const pacer = new Pacer();
    let after: Uint8Array | null = null;
    do {
      const last: Uint8Array | null = await this.#findEnd(after, size);
      yield { after, last };
      await pacer.giveWay();
      after = last;
    } while (after !== null);
  }

  /** Null if fewer versions remain. */
  async #findEnd(after: Uint8Array | null, size: number): Promise<Uint8Array | null> {
    const tags = versionsIn({ after, last: null }).select('b.lookup_tag').orderBy('b.lookup_tag');
    const [end] = await this.database.all(tags.limit(1).offset(size - 1), TAG);
    return end?.lookup_tag ?? null;
  }
}

function add(one: RowOf<typeof AMOUNTS>, other: RowOf<typeof AMOUNTS>): RowOf<typeof AMOUNTS> {
  return {
    owners: one.owners + other.owners,
    backups: one.backups + other.backups,
    storedBytes: one.storedBytes + other.storedBytes,
  };
}
