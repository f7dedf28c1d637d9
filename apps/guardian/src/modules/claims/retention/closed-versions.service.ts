import { Injectable } from '@nestjs/common';
import {
  closedAt,
  type ClosingAct,
  closingActsOf,
  type ErasureObstacle,
  erasureQuorum,
  type ErasureSignature,
  isEvidence,
  isInDoubt,
  isKeptAfterRestore,
  isSuspect,
  type ItemRecord,
  memoryOf,
  type SeenItem,
  type VersionRecord,
} from '@wardkeep/protocol/internal';
import type { Reads } from '../../../platform/database/index.js';
import type { BackupRow } from '../../backups/storage/backup.repository.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { findBody, isIntact } from '../../backups/storage/stored-backup.js';
import { VersionColumnsService } from '../../backups/storage/version-columns.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { acceptedOf } from '../../statements/accepted-statements.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import { ClaimRepository } from '../claim.repository.js';
import { OwnerRecordService } from '../status/owner-record.service.js';

const KINDS = ['recovery', 'inheritance'] as const;

export interface ClosedVersion extends ReturnType<typeof erasureQuorum> {
  readonly row: BackupRow;
  readonly version: VersionRecord;
  readonly closedAt: number;
  /** The acts that close it, except those that a report covers. */
  readonly acts: readonly ClosingAct[];
}

/** One backup's closed versions, and what has been signed about their erasure. */
export interface ClosedRecord {
  readonly item: ItemRecord;
  readonly rows: readonly BackupRow[];
  /** Oldest first. */
  readonly versions: readonly ClosedVersion[];
  /** The deletion of the whole item, or else its latest renewal. */
  readonly closedBy: ClosingAct & { readonly id: string };
  readonly signatures: readonly ErasureSignature[];
  readonly request: { readonly id: string; readonly at: number; readonly upToVersion: number } | null;
}

/** Loads a backup's closed versions, and finds what keeps them (docs/protocol/owner.md). */
@Injectable()
export class ClosedVersionsService {
  constructor(
    private readonly federation: FederationService,
    private readonly columns: VersionColumnsService,
    private readonly statements: StatementRepository,
    private readonly pending: PendingRecordService,
    private readonly claims: ClaimRepository,
    private readonly owners: OwnerRecordService,
  ) {}

  /** @returns Null if the backup has no closed version. */
  async find(reader: Reads, backupId: string): Promise<ClosedRecord | null> {
    const { rows, item } = await this.columns.read(reader, backupId);
    const closed = rows.toReversed().flatMap((row) => {
      const version = item.versions.find(({ manifestId }) => manifestId === row.manifest_id);
      const at = version === undefined ? null : closedAt(item, version);
      return version === undefined || at === null ? [] : [{ row, version, closedAt: at }];
    });
    const [oldest] = closed;
    const [closedBy] = oldest === undefined ? [] : closingActsOf(item, oldest.version);
    if (oldest === undefined || closedBy?.id === undefined) return null;
    const stored = await this.statements.list(reader, { backup_id: backupId }, ['erasure', 'erasure-request']);
    const signatures = stored
      .filter((row) => row.type === 'erasure' && isIntact(row))
      .map((row) => acceptedOf(row, 'erasure'))
      .map(({ body, by }) => ({ manifestIds: body.manifestIds, closedBy: body.closedBy, by }));
    const views = signatures.length === 0 ? [] : await this.#listViews(reader, rows);
    const membership = await this.federation.current();
    const versions = closed.map((each) => {
      const acts = closingActsOf(item, each.version).filter(
        ({ by, notBefore }) => !views.some((view) => isSuspect(view, by, notBefore)),
      );
      return { ...each, acts, ...erasureQuorum(signatures, each.version.manifestId, acts, membership) };
    });
    const request = findRequest(stored, item.ownerKey, oldest.version.backupVersion);
    return { item, rows, versions, closedBy: { ...closedBy, id: closedBy.id }, signatures, request };
  }

  /**
   * What keeps all of a backup's versions and plans.
   *
   * @param rows - Its live versions.
   */
  async listObstacles(reader: Reads, rows: readonly BackupRow[], now: number): Promise<ErasureObstacle[]> {
    const found: ErasureObstacle[] = [];
    if (await this.#isClaimed(reader, rows, now)) found.push('claim');
    if ((await this.#listViews(reader, rows)).some(isInDoubt)) found.push('dispute');
    const subjects = rows.slice(0, 1).map((row) => ({ kind: 'backup', id: row.backup_id }) as const);
    const isLocked = (await this.pending.findLocked(reader, subjects)).size > 0;
    if (isLocked || isKeptAfterRestore(memoryOf(await this.federation.current()), now)) found.push('restore');
    return found;
  }

  /** Those of some closed versions that can go together, because later guardians do not need them. */
  async selectDispensable(reader: Reads, { item, rows }: ClosedRecord, wanted: readonly ClosedVersion[]) {
    const overrides = (await this.#listViews(reader, rows)).flatMap((view) => view.overrides);
    const going: ClosedVersion[] = [];
    for (const each of wanted) {
      const earlier = item.versions
        .filter(({ backupVersion }) => backupVersion < each.version.backupVersion)
        .filter((other) => going.every(({ version }) => version !== other));
      if (!isEvidence({ ...item, overrides }, each.version, earlier)) going.push(each);
    }
    return going;
  }

  /** A vetoed claim counts, because guardians may override the key. So does one that has opened another item. */
  async #isClaimed(reader: Reads, rows: readonly BackupRow[], now: number): Promise<boolean> {
    for (const row of onePerName(rows))
      for (const kind of KINDS)
        for (const claimId of await this.claims.listUnended(reader, row.lookup_tag, kind, now)) {
          const status = (await this.claims.find(reader, claimId))?.status;
          if (status !== 'withdrawn' && status !== 'rejected') return true;
        }
    return false;
  }

  /** The item under each of its names, for each kind of claim. Reports and undated overrides differ between these. */
  async #listViews(reader: Reads, rows: readonly BackupRow[]): Promise<SeenItem[]> {
    const views: SeenItem[] = [];
    for (const row of onePerName(rows))
      for (const kind of KINDS) views.push((await this.owners.getItem(reader, row, kind)).record);
    return views;
  }
}

function onePerName(rows: readonly BackupRow[]): BackupRow[] {
  const committed = rows.filter(({ status }) => status !== 'staged');
  return [...new Map(committed.map((row) => [Buffer.from(row.lookup_tag).toString('hex'), row])).values()];
}

/** The latest request of the key in force that reaches up to a version. */
function findRequest(stored: readonly StatementRow[], ownerKey: string, version: number): ClosedRecord['request'] {
  const requests = stored.flatMap(({ id, text, signer_key: key, received_at: at }) => {
    const body = findBody(text);
    const isOpen = body?.type === 'erasure-request' && key === ownerKey && body.upToVersion >= version;
    return isOpen ? [{ id, at, upToVersion: body.upToVersion }] : [];
  });
  return requests.sort((a, b) => a.at - b.at).at(-1) ?? null;
}
