import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { type ClaimKind, deriveOwners, type ItemState } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import type { Reads } from '../../../platform/database/index.js';
import { BackupRepository, type VersionRow } from '../../backups/storage/backup.repository.js';
import { OwnerHistoryRepository } from '../../backups/storage/owner-history.repository.js';
import { OwnerRecordService } from './owner-record.service.js';

/** Each renewal can change the name, and each name costs queries. */
const MAX_NAMES = 8;

type Version = Pick<VersionRow, 'backup_id' | 'manifest_id' | 'owner_key'>;

/** Finds an owner's other items from one of them, across changes of her key and name (docs/protocol/owner.md). */
@Injectable()
export class RelatedItemsService {
  constructor(
    private readonly clock: Clock,
    private readonly backups: BackupRepository,
    private readonly histories: OwnerHistoryRepository,
    private readonly owners: OwnerRecordService,
  ) {}

  /** The lookup tags under which a backup is or was filed. A newcomer knows a former one from the items that kept it. */
  async listNames(reader: Reads, backupId: string): Promise<Uint8Array[]> {
    const namesakes = await this.histories.listFormerNamesakes(reader, backupId);
    return this.backups.listTags(reader, [backupId, ...namesakes], MAX_NAMES);
  }

  async wasUnder(reader: Reads, backupId: string, tags: readonly Uint8Array[]): Promise<boolean> {
    const wanted = new Set(tags.map(encodeBase64url));
    return (await this.listNames(reader, backupId)).some((tag) => wanted.has(encodeBase64url(tag)));
  }

  /** Ids of the other items of a backup's owner that still have a version. The backup itself may be erased. */
  async listIds(reader: Reads, backupId: string): Promise<string[]> {
    const newest = (await this.backups.listVersions(reader, backupId)).find((row) => row.committed_at !== null);
    if (newest === undefined) return [];
    const items = await this.#list(reader, newest, await this.listNames(reader, backupId), 'recovery');
    return items.map(({ record }) => record.backupId);
  }

  /** Ids of the other items under a name for which a veto would count if it named this version's backup now. */
  async listVetoable(reader: Reads, own: Version, tag: Uint8Array, kind: ClaimKind): Promise<string[]> {
    const now = this.clock.now();
    const veto = { backupId: own.backup_id, by: own.owner_key, issuedAt: now, notBefore: now, receivedAt: now };
    const items = await this.#list(reader, own, [tag], kind);
    return items.filter((item) => item.filterEffective([veto]).length > 0).map(({ record }) => record.backupId);
  }

  async #list(reader: Reads, own: Version, tags: readonly Uint8Array[], kind: ClaimKind): Promise<ItemState[]> {
    const filter = this.owners.focusOn(reader, tags, own.manifest_id);
    const rows = await this.owners.listVersions(reader, tags, filter);
    const others = new Set(rows.map((row) => row.backup_id).filter((id) => id !== own.backup_id));
    if (others.size === 0) return [];
    const owners = deriveOwners(
      (await this.owners.read(reader, rows, kind, tags, filter)).items,
      { kind },
      this.clock.now(),
    );
    const owner = owners.find(({ items }) => items.some(({ record }) => record.backupId === own.backup_id));
    return owner?.items.filter(({ record }) => others.has(record.backupId)) ?? [];
  }
}
