import { Injectable } from '@nestjs/common';
import {
  isReached,
  erasureDueAt,
  neededSuccessors,
  isKeptAfterRestore,
  keptTogether,
  memoryOf,
} from '@wardkeep/protocol/internal';
import type { Reads } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import type { BackupRow, DueRow } from '../storage/backup.repository.js';
import { PendingRecordService } from '../storage/pending-record.service.js';
import { VersionColumnsService } from '../storage/version-columns.service.js';

type Keeper = (reader: Reads, row: BackupRow, now: number) => Promise<boolean>;

/** Decides from its item's record whether a version may be erased. Its `delete_at` only says when to look. */
@Injectable()
export class DueVersionsService {
  readonly #keepers: Keeper[] = [];

  constructor(
    private readonly columns: VersionColumnsService,
    private readonly pending: PendingRecordService,
    private readonly federation: FederationService,
  ) {}

  /** Lets a higher layer keep versions, so that backups do not depend on claims. */
  keepWhile(keeper: Keeper): void {
    this.#keepers.push(keeper);
  }

  /** @returns Null if the version has to stay, or else the manifest ids about which the peers must be asked first. */
  async findQuestion(reader: Reads, due: DueRow, now: number): Promise<readonly string[] | null> {
    const { backup_id: backupId, manifest_id: id } = due;
    const memory = memoryOf(await this.federation.current());
    if (isKeptAfterRestore(memory, now)) return null;
    if (due.status === 'staged') return due.receipt === null ? [] : [id];
    const { rows, item } = await this.columns.read(reader, backupId);
    const row = rows.find((each) => each.manifest_id === id);
    const version = item.versions.find(({ manifestId }) => manifestId === id);
    if (row === undefined || version === undefined || !isReached(erasureDueAt(item, version), now)) return null;
    if (isKeptAfterRestore(memory, now, version)) return null;
    if ((await this.pending.findLocked(reader, [{ kind: 'backup', id: backupId }])).size > 0) return null;
    const together = new Set(keptTogether(item, version).map(({ manifestId }) => manifestId));
    for (const each of rows.filter(({ manifest_id: manifestId }) => together.has(manifestId)))
      for (const keeps of this.#keepers) if (await keeps(reader, each, now)) return null;
    return row.status === 'committed' ? neededSuccessors(item, version, now) : [];
  }
}
