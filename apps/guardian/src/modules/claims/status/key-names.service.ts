import { Injectable } from '@nestjs/common';
import { encodeBase64url, equalBytes } from '@wardkeep/crypto/internal';
import { isStanding, MAX_KEY_NAMES, overridesUnderName } from '@wardkeep/protocol/internal';
import { Database, MemoizedReads, type Reads } from '../../../platform/database/index.js';
import { type KeyName, type LostItems, OwnerClaimsRegistry } from '../../backups/enrolment/owner-claims.registry.js';
import { BackupRepository, type BackupRow } from '../../backups/storage/backup.repository.js';
import { findHeader, groupByBackup } from '../../backups/storage/stored-backup.js';
import { OwnerRecordService } from './owner-record.service.js';
import { RelatedItemsService } from './related-items.service.js';

interface NamedItem {
  readonly backupId: string;
  /** The lookup tags under which it is or was filed. */
  readonly tags: readonly Uint8Array[];
}

/** Groups an owner key's items by name, without disclosing the names (docs/protocol/backups.md). */
@Injectable()
export class KeyNamesService {
  constructor(
    owners: OwnerClaimsRegistry,
    private readonly db: Database,
    private readonly backups: BackupRepository,
    private readonly related: RelatedItemsService,
    private readonly records: OwnerRecordService,
  ) {
    owners.register(this);
  }

  /** @param rows - One key's live versions, each backup's current one first. */
  async findNames(rows: readonly BackupRow[], lost: LostItems): Promise<KeyName[]> {
    const current = [...groupByBackup(rows).values()].flatMap((versions) => versions.slice(0, 1));
    const [own] = current;
    if (own === undefined) return [];
    const reads = new MemoizedReads(this.db);
    const held = await this.#listHeld(reads, current);
    const items = [...held, ...(await this.#listLost(reads, own.owner_key, lost))];
    const tags = [...current.map((row) => row.lookup_tag), ...held.flatMap((item) => item.tags)];
    const distinct = new Map(tags.map((tag) => [encodeBase64url(tag), tag]));
    const names: KeyName[] = [];
    for (const tag of [...distinct.values()].slice(0, MAX_KEY_NAMES)) {
      const backupIds = current.filter((row) => equalBytes(row.lookup_tag, tag)).map((row) => row.backup_id);
      const formerIds = items
        .filter((item) => !backupIds.includes(item.backupId) && item.tags.some((each) => equalBytes(each, tag)))
        .map(({ backupId }) => backupId);
      names.push({ backupIds, formerIds, isReported: await this.#isReported(reads, own, tag) });
    }
    return names;
  }

  /** Former names count only for versions that the key made, because anyone can hand a backup to a public key. */
  async #listHeld(reads: Reads, current: readonly BackupRow[]): Promise<NamedItem[]> {
    const items: NamedItem[] = [];
    for (const { backup_id: backupId } of current.filter((row) => findHeader(row)?.ownerKey === row.owner_key))
      items.push({ backupId, tags: await this.related.listNames(reads, backupId) });
    return items;
  }

  /** An old key file may have only such items. The key learns nothing of a name that a later owner has chosen. */
  async #listLost(reads: Reads, ownerKey: string, { missing, takenOver }: LostItems): Promise<NamedItem[]> {
    const items: NamedItem[] = [];
    for (const { backup_id: backupId, owner_key: lastKey } of await this.backups.listOwnerKeys(reads, missing))
      if (lastKey === ownerKey && !takenOver.includes(backupId))
        items.push({ backupId, tags: await this.related.listNames(reads, backupId) });
    for (const backupId of takenOver) items.push({ backupId, tags: await this.backups.listTags(reads, [backupId], 1) });
    return items;
  }

  /**
   * Whether the key that holds `own` has a standing override on any of its owner's items under a name, including
   * erased, renamed and taken-over ones.
   */
  async #isReported(reads: Reads, own: BackupRow, tag: Uint8Array): Promise<boolean> {
    const filter = this.records.focusOn(reads, [tag], own.manifest_id);
    const rows = await this.records.listVersions(reads, [tag], filter);
    for (const kind of ['recovery', 'inheritance'] as const) {
      const { items } = await this.records.read(reads, rows, kind, [tag], filter);
      if (overridesUnderName(items).some((each) => each.ownerKey === own.owner_key && isStanding(each))) return true;
    }
    return false;
  }
}
