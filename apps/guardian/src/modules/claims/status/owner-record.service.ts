import { Injectable } from '@nestjs/common';
import { encodeBase64url, equalBytes } from '@wardkeep/crypto/internal';
import {
  deriveOwners,
  type ClaimKind,
  type ItemRecord,
  type ItemState,
  type OwnerAct,
  joinHistories,
  type OwnerHistory,
  TAKE_OVER_TYPES,
  type Viewer,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { MemoizedReads, type Reads, together } from '../../../platform/database/index.js';
import { keyOverrideOf, OwnerKeyOverrideRepository } from '../../backups/policies/owner-key-override.repository.js';
import {
  BackupRepository,
  type BackupRow,
  type OwnerFilter,
  type VersionRow,
} from '../../backups/storage/backup.repository.js';
import { OwnerHistoryRepository } from '../../backups/storage/owner-history.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import { isUnreadable, itemRecordOf, ownerActOf, findDropped } from '../../backups/storage/item-records.js';
import { groupByBackup, isRowIntact } from '../../backups/storage/stored-backup.js';
import type { ClaimContext } from './claim-snapshot.js';
import { OverrideRecordService } from './override-record.service.js';
import { OwnerFocus } from './owner-focus.js';

const ACTS = [
  'commit',
  'policy',
  'deletion',
  'renewal-lost',
  'dated-override',
  'backup-match',
  ...TAKE_OVER_TYPES,
] as const;
/** Check-ins are many, and only heirs depend on signs of life. */
const TYPES = { recovery: ACTS, inheritance: [...ACTS, 'check-in', 'veto', 'erasure-request'] } as const;

const IDS_PER_QUERY = 1000;

interface StoredItems {
  readonly items: readonly ItemRecord[];
  /** Manifest ids of the given versions whose manifest, commit or policy is damaged here. */
  readonly damaged: readonly string[];
}

/** The versions under one name that bear on an owner key, and the state of their items by id. */
interface DerivedOwner {
  readonly rows: readonly BackupRow[];
  readonly items: ReadonlyMap<string, ItemState>;
}

/** Loads the records from which the protocol derives the state of owners (docs/protocol/owner.md). */
@Injectable()
export class OwnerRecordService {
  /** By kind, owner key and name. */
  readonly #derived = new WeakMap<MemoizedReads, Map<string, Promise<DerivedOwner>>>();

  constructor(
    private readonly clock: Clock,
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly overrides: OwnerKeyOverrideRepository,
    private readonly datedOverrides: OverrideRecordService,
    private readonly histories: OwnerHistoryRepository,
    private readonly federation: FederationService,
  ) {}

  focusOn(reader: Reads, tags: readonly Uint8Array[], manifestId: string): OwnerFocus {
    return new OwnerFocus(this.backups, this.histories, reader, tags, { manifestId });
  }

  /** The owners that a claim's context asks for; undefined for all. */
  selectFor(reader: Reads, tags: readonly Uint8Array[], { focus, from }: Pick<ClaimContext, 'focus' | 'from'>) {
    if (focus !== undefined) return this.focusOn(reader, tags, focus);
    return from === undefined ? undefined : new OwnerFocus(this.backups, this.histories, reader, tags, { from });
  }

  /** The committed versions under any of a person's names. */
  async listVersions(reader: Reads, tags: readonly Uint8Array[], filter?: OwnerFilter): Promise<BackupRow[]> {
    const rows = await together(tags.map((tag) => this.backups.listByIdentity(reader, tag, filter)));
    return [...new Map(rows.flat().map((row) => [row.manifest_id, row])).values()];
  }

  /**
   * Loads the backups of some committed versions.
   *
   * @param formerTags - Also loads the erased and renamed backups under these names, whose statements and key changes still count.
   */
  async read(
    reader: Reads,
    rows: readonly BackupRow[],
    kind: ClaimKind,
    formerTags: readonly Uint8Array[] = [],
    filter?: OwnerFilter,
  ): Promise<StoredItems> {
    const former = await together(formerTags.map((tag) => this.backups.listFormer(reader, tag, filter)));
    const keys = new Map([...former.flat(), ...rows].map((row) => [row.backup_id, row.owner_key]));
    if (keys.size === 0) return { items: [], damaged: [] };
    const histories = formerTags.length === 0 ? undefined : await this.histories.findEach(reader, [...keys.keys()]);
    const renamed = [...(histories?.values() ?? [])].flatMap((each) => each.renamed).filter((id) => !keys.has(id));
    for (const row of await this.backups.listOwnerKeys(reader, [...new Set(renamed)].slice(0, IDS_PER_QUERY)))
      keys.set(row.backup_id, row.owner_key);
    const ids = [...keys.keys()];
    const [stored, overridden] = await together([
      this.statements.list(reader, { backup_id: ids }, TYPES[kind]),
      this.overrides.list(reader, ids, kind),
    ]);
    const tags = [...rows.map((row) => row.lookup_tag), ...formerTags];
    const others = await this.#readOthers(reader, rows, stored, tags);
    const versions = groupByBackup([...rows, ...others.committed]);
    const [statements, overrides] = [groupByBackup(stored), groupByBackup(overridden)];
    const membership = await this.federation.current();
    const dated = await this.datedOverrides.ofItems(reader, stored, tags);
    const unreadable = new Set(stored.filter(isUnreadable).map((row) => row.backup_id));
    return {
      items: [...keys].map(([backupId, ownerKey]) =>
        itemRecordOf({
          backupId,
          ownerKey,
          versions: versions.get(backupId) ?? [],
          renamedAfter: others.renamedAfter.get(backupId) ?? 0,
          statements: statements.get(backupId) ?? [],
          overrides: [
            ...(overrides.get(backupId) ?? []).map((row) => keyOverrideOf(row, kind)),
            ...dated.filter((each) => each.backupId === backupId),
          ],
          otherNames: others.otherNames,
          dropped: findDropped(statements.get(backupId) ?? [], membership),
          history: histories?.get(backupId),
        }),
      ),
      damaged: rows.filter((row) => !isRowIntact(row) || unreadable.has(row.backup_id)).map((row) => row.manifest_id),
    };
  }

  /** Parses vetoes, and marks those that name a backup which this node never had. `rows` are versions that it has. */
  async placeVetoes(reader: Reads, vetoes: readonly StatementRow[], rows: readonly BackupRow[]): Promise<OwnerAct[]> {
    const acts = vetoes.map(ownerActOf);
    const others = acts.map(({ backupId }) => backupId).filter((id) => rows.every((row) => row.backup_id !== id));
    if (rows.length === 0 || others.length === 0) return acts;
    const known = groupByBackup(await this.backups.listOwnerKeys(reader, [...new Set(others)]));
    const unknown = new Set(others.filter((id) => !known.has(id)));
    return acts.map((act) => ({ isUnplaced: unknown.has(act.backupId), ...act }));
  }

  /** As {@link read}, and derives the state of each backup, by id, as its owner's device sees it. */
  async derive(...args: Parameters<OwnerRecordService['read']>): Promise<ReadonlyMap<string, ItemState>> {
    return this.deriveFor({ kind: args[2] }, (await this.read(...args)).items);
  }

  deriveFor(viewer: Viewer, items: readonly ItemRecord[]): ReadonlyMap<string, ItemState> {
    const owners = deriveOwners(items, viewer, this.clock.now());
    return new Map(owners.flatMap((owner) => owner.items.map((item) => [item.record.backupId, item] as const)));
  }

  /**
   * The state of one version's item, with everything that its owner has signed about her other items.
   *
   * @param reader - With one `MemoizedReads` for several items, each owner is derived once.
   */
  async getItem(reader: Reads, row: BackupRow, kind: ClaimKind): Promise<ItemState> {
    return (await this.#getWithRows(reader, row, kind)).item;
  }

  async #getWithRows(reader: Reads, row: BackupRow, kind: ClaimKind) {
    const shared = await this.#findShared(reader, row, kind);
    const { rows, items } = shared ?? (await this.#deriveOwner(reader, row, kind));
    const item = items.get(row.backup_id);
    if (item === undefined) throw new Error('a version belongs to no item');
    return { item, rows };
  }

  /** What was derived for another item of the same owner, if it serves this one too. */
  async #findShared(reader: Reads, row: BackupRow, kind: ClaimKind): Promise<DerivedOwner | null> {
    if (!(reader instanceof MemoizedReads) || row.status !== 'committed') return null;
    const known = this.#derived.get(reader) ?? new Map<string, Promise<DerivedOwner>>();
    const key = [kind, row.owner_key, encodeBase64url(row.lookup_tag)].join();
    const deriving = known.get(key) ?? this.#deriveOwner(reader, row, kind);
    this.#derived.set(reader, known.set(key, deriving));
    const owner = await deriving;
    return owner.rows.some((each) => each.backup_id === row.backup_id) ? owner : null;
  }

  async #deriveOwner(reader: Reads, row: BackupRow, kind: ClaimKind): Promise<DerivedOwner> {
    const tags = [row.lookup_tag];
    const filter = this.focusOn(reader, tags, row.manifest_id);
    const rows = await this.listVersions(reader, tags, filter);
    const isListed = rows.some((each) => each.backup_id === row.backup_id);
    return { rows, items: await this.derive(reader, isListed ? rows : [...rows, row], kind, tags, filter) };
  }

  /** The history of the owner's other items, for a version's report. */
  async getHistory(reader: Reads, { backup_id: backupId, manifest_id: manifestId }: VersionRow): Promise<OwnerHistory> {
    const isReported = (await this.histories.findEach(reader, [backupId])).size > 0;
    const row = await (isReported
      ? this.backups.find(reader, manifestId)
      : this.backups.findWithNamesake(reader, manifestId));
    if (row === null) return joinHistories([]);
    const { item, rows } = await this.#getWithRows(reader, row, 'inheritance');
    return item.history(new Set(rows.map((each) => each.manifest_id)));
  }

  /** The times at which the owner of each backup signed anything, for any of her backups, oldest first. */
  async listSignsOfLife(reader: Reads, backupIds: readonly string[]): Promise<ReadonlyMap<string, readonly number[]>> {
    const found = new Map<string, readonly number[]>();
    const reads = new MemoizedReads(reader);
    for (const backupId of backupIds) {
      const [newest] = await this.backups.listVersions(reader, backupId);
      const row = newest === undefined ? null : await this.backups.find(reader, newest.manifest_id);
      if (row !== null) found.set(backupId, (await this.getItem(reads, row, 'inheritance')).signsOfLife());
    }
    return found;
  }

  /** A backup's other versions may be filed under another identity. */
  async #readOthers(
    reader: Reads,
    rows: readonly BackupRow[],
    stored: readonly StatementRow[],
    tags: readonly Uint8Array[],
  ) {
    const given = new Set(rows.map((row) => row.manifest_id));
    const commits = stored.filter((row) => row.type === 'commit' && !given.has(row.manifest_id ?? ''));
    const ids = [...new Set(commits.flatMap((row) => row.backup_id ?? []))];
    const [first] = tags;
    const others =
      ids.length === 0 || first === undefined ? [] : await this.backups.listOthers(reader, ids, [...given], first);
    const byBackup = groupByBackup(rows);
    const renamed = others.filter(
      ({ backup_id: id, backup_version: version, lookup_tag: tag }) =>
        byBackup.get(id)?.every((row) => row.backup_version > version && Buffer.compare(row.lookup_tag, tag) !== 0) ===
        true,
    );
    return {
      committed: others.filter(({ status }) => status === 'committed'),
      otherNames: new Set(
        others.filter((row) => !tags.some((tag) => equalBytes(tag, row.lookup_tag))).map((row) => row.manifest_id),
      ),
      renamedAfter: new Map(renamed.map((row) => [row.backup_id, row.backup_version])),
    };
  }
}
