// Backups whose history this node still has to fetch. Each has one row among the settings.
import { Injectable } from '@nestjs/common';
import { type BackupId, backupIdField } from '@wardkeep/protocol';
import { z } from 'zod';
import { Database, type Tx } from '../../platform/database/database.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { BackupRepository } from './backup.repository.js';

const PREFIX = 'pending-history/';
const LISTED_AT_ONCE = 500;

const pendingState = z.object({
  /** Whether a version lacks the policy that its receipts name. */
  isLocked: z.boolean(),
  /** Id of the statement that made it pending, so that a fetch which began before that one does not settle it. */
  cause: z.string(),
  /** The last attempt: who reported, and when. */
  tried: z.object({ reporters: z.array(z.int()), at: z.int() }).nullable(),
});
type PendingState = z.infer<typeof pendingState>;

/** A backup whose history is to be fetched. */
export interface PendingHistory extends PendingState {
  readonly backupId: BackupId;
}

/** The durable work list of the history transfer. */
@Injectable()
export class PendingHistories {
  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly backups: BackupRepository,
  ) {}

  save(tx: Tx, backupId: string, { isLocked, cause, tried }: PendingState): Promise<void> {
    return this.settings.save(tx, `${PREFIX}${backupId}`, JSON.stringify({ isLocked, cause, tried }));
  }

  /** Asks for another fetch. */
  async add(tx: Tx, backupId: string, cause: string): Promise<void> {
    const isLocked = (await this.#find(tx, backupId))?.isLocked ?? false;
    await this.save(tx, backupId, { isLocked, cause, tried: null });
  }

  /** Records the outcome of a fetch (null if nothing is missing), unless a newer fetch was requested meanwhile. */
  async settle(tx: Tx, { backupId, cause }: PendingHistory, left: Omit<PendingState, 'cause'> | null): Promise<void> {
    if ((await this.#find(tx, backupId))?.cause !== cause) return;
    if (left === null) await this.settings.remove(tx, `${PREFIX}${backupId}`);
    else await this.save(tx, backupId, { ...left, cause });
  }

  /** @param after - Id of the last backup of the page before, or empty. */
  async page(after: string, limit: number): Promise<PendingHistory[]> {
    return (await this.settings.page(PREFIX, after, limit)).map(({ key, value }) => {
      return { backupId: backupIdField.parse(key.slice(PREFIX.length)), ...pendingState.parse(JSON.parse(value)) };
    });
  }

  /** Number of backups that this node does not release because it lacks their policy. */
  countLocked(): Promise<number> {
    return this.settings.count(PREFIX, '{"isLocked":true');
  }

  /** Adds every backup that this node copied as a format 1 node, once. */
  async addEarlierCopies(): Promise<void> {
    if ((await this.settings.find('earlier-copies-listed')) !== null) return;
    for (let after: string | undefined = ''; after !== undefined;) {
      const ids: string[] = await this.backups.pageCopied(this.db, after, LISTED_AT_ONCE);
      await this.db.write(async (tx) => {
        for (const id of ids) await this.add(tx, id, '');
        if (ids.length === 0) await this.settings.save(tx, 'earlier-copies-listed', '1');
      });
      after = ids.at(-1);
    }
  }

  async #find(tx: Tx, backupId: string): Promise<PendingState | null> {
    const value = await this.settings.find(`${PREFIX}${backupId}`, tx);
    return value === null ? null : pendingState.parse(JSON.parse(value));
  }
}
