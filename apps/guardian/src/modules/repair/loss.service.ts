import { Injectable } from '@nestjs/common';
import { REPAIR_CONFIRMATION_MS } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../platform/database/index.js';
import { Pacer } from '../../platform/tasks/pacer.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { type LostVersion, LostVersionRepository } from '../backups/storage/lost-version.repository.js';
import { StoredVersionRepository } from '../backups/storage/stored-version.repository.js';
import { NotificationQueueService } from '../notifications/queue/notification-queue.service.js';
import type { Shortages } from './holder-census.service.js';

/** Versions or owners per transaction. */
const BATCH = 100;

/** Records which versions are lost, and tells each owner once (promise 11). */
@Injectable()
export class LossService {
  constructor(
    private readonly db: Database,
    private readonly lost: LostVersionRepository,
    private readonly backups: BackupRepository,
    private readonly versions: StoredVersionRepository,
    private readonly notifications: NotificationQueueService,
  ) {}

  /** Applies the result of a comparison. A guardian's silence neither confirms a loss nor ends a confirmed one. */
  async observe(shortages: Shortages, epoch: number, now: number): Promise<void> {
    const known = new Map((await this.lost.list()).map((each) => [each.manifestId, each]));
    const ids = [...shortages.keys()].filter(
      (id) => shortages.get(id) === 'lost' || known.get(id)?.status === 'confirmed',
    );
    const current = await this.#filterCommitted(ids, epoch);
    const ended = [...known.keys()].filter((id) => !current.has(id));
    await this.#writeEach(ended, (tx, id) => this.lost.remove(tx, id));
    const begun = [...current].filter((id) => !known.has(id));
    await this.#writeEach(begun, (tx, id) => this.lost.save(tx, { manifestId: id, status: 'suspected', since: now }));
    // The clock may have been set back since.
    const isDue = ({ manifestId, status, since }: LostVersion): boolean =>
      current.has(manifestId) && status === 'suspected' && Math.abs(now - since) >= REPAIR_CONFIRMATION_MS;
    await this.#confirm([...known.values()].filter(isDue), now);
  }

  /** Leaves out versions that a reshare left behind: the guardians agreed to that, and told the owners then. */
  async #filterCommitted(ids: readonly string[], epoch: number): Promise<Set<string>> {
    const found = new Set<string>();
    const pacer = new Pacer();
    for (let at = 0; at < ids.length; at += BATCH) {
      const { committed } = await this.versions.listHeld(this.db, ids.slice(at, at + BATCH), epoch);
      for (const id of committed) found.add(id);
      await pacer.giveWay();
    }
    return found;
  }

  /** Queues one notification for all of an owner's backups, in the transaction that confirms their loss. */
  async #confirm(versions: readonly LostVersion[], now: number): Promise<void> {
    const byOwner = new Map<string, (LostVersion & { readonly backupId: string })[]>();
    const pacer = new Pacer();
    for (const version of versions) {
      const row = await this.backups.find(this.db, version.manifestId);
      if (row === null) continue;
      byOwner.set(row.owner_key, [...(byOwner.get(row.owner_key) ?? []), { ...version, backupId: row.backup_id }]);
      await pacer.giveWay();
    }
    const notification = { subjectId: `lost/${String(now)}`, event: 'lost', reminder: null } as const;
    await this.#writeEach([...byOwner.values()], async (tx, owned) => {
      for (const version of owned) await this.lost.save(tx, { ...version, status: 'confirmed' });
      await this.notifications.notify(tx, { ...notification, backupIds: owned.map(({ backupId }) => backupId) });
    });
  }

  async #writeEach<Item>(items: readonly Item[], write: (tx: Tx, item: Item) => Promise<void>): Promise<void> {
    const pacer = new Pacer();
    for (let at = 0; at < items.length; at += BATCH) {
      await this.db.write(async (tx) => {
        for (const item of items.slice(at, at + BATCH)) await write(tx, item);
      });
      await pacer.giveWay();
    }
  }
}
