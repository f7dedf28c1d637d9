import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { z } from 'zod';
import { Clock } from '../../../../platform/clock/clock.js';
import { Database, type Reads, type Tx } from '../../../../platform/database/index.js';
import { ignoreStorageFault } from '../../../../platform/database/storage-fault.js';
import { RollbackService } from '../../../../platform/rollback/rollback.service.js';
import { SettingsRepository } from '../../../../platform/settings/settings.repository.js';
import { ownerActOf } from '../../../backups/storage/item-records.js';
import { findBody } from '../../../backups/storage/stored-backup.js';
import { ClaimExpiryWorker } from '../../../claims/retention/claim-expiry.worker.js';
import { StatementRepository, type StatementRow } from '../../../statements/statement.repository.js';
import { OwnerChangeService } from './owner-change.service.js';

/** A guardian's first `erasure` is announced, because her address is erased with the backup, and she may want to object. */
const TYPES = ['commit', 'policy', 'deletion', 'erasure'] as const;
/** Statements per sweep. */
const BATCH = 1000;

/** The last statement that was scanned, and the time before which this machine announces nothing. */
const Cursor = z.object({ seq: z.int(), since: z.number() });
type Cursor = z.infer<typeof Cursor>;

/**
 * Finds owners' new statements, by whichever way they arrived. An upgraded or restored node starts at the present, because
 * it would otherwise announce a backup's whole history as news.
 */
@Injectable()
export class OwnerChangeScanService implements OnApplicationBootstrap {
  /** Used until a cursor is stored, which a full disk can delay. */
  #start: Cursor = { seq: 0, since: 0 };
  #restoredAt = 0;

  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    private readonly rollback: RollbackService,
    private readonly statements: StatementRepository,
    private readonly changes: OwnerChangeService,
    expiry: ClaimExpiryWorker,
  ) {
    expiry.onSweep(() => this.#scan());
    rollback.onRollback(() => (this.#restoredAt = clock.now()));
  }

  async onApplicationBootstrap(): Promise<void> {
    this.#start = { seq: await this.statements.lastSeq(this.database), since: this.clock.now() };
    if (this.rollback.isRolledBack) this.#restoredAt = this.clock.now();
    // Without a stored start, a restart before the first sweep would skip what has arrived in between.
    if ((await this.#findCursor(this.database)) === null)
      await this.database.write((tx) => this.#queueNext(tx)).catch(ignoreStorageFault);
  }

  async #scan(): Promise<void> {
    // A sweep runs on agreed time, whereas the node may have started with its clock ahead.
    this.#restoredAt = Math.min(this.#restoredAt, this.clock.now());
    if ((await this.#findCursor(this.database))?.seq === (await this.statements.lastSeq(this.database))) return;
    await this.database.write((tx) => this.#queueNext(tx));
  }

  async #queueNext(tx: Tx): Promise<void> {
    const cursor = (await this.#findCursor(tx)) ?? this.#start;
    const since = Math.min(Math.max(cursor.since, this.#restoredAt), this.clock.now());
    const last = await this.statements.lastSeq(tx);
    const rows = await this.statements.listAfter(tx, TYPES, cursor.seq, BATCH);
    const news = rows.filter((row) => mayChange(row) && ownerActOf(row).notBefore >= since);
    for (const key of new Set(news.map((row) => row.signer_key)))
      await this.changes.queue(
        tx,
        key,
        news.filter((row) => row.signer_key === key).map(({ id }) => id),
      );
    await this.settings.save(tx, 'announcements', JSON.stringify({ seq: rows[BATCH - 1]?.seq ?? last, since }));
  }

  async #findCursor(reader: Reads): Promise<Cursor | null> {
    const text = await this.settings.find('announcements', reader);
    return text === null ? null : Cursor.parse(JSON.parse(text));
  }
}

/** An enrolment changes nothing, and the policy of a renewal, which is not shared, counts only with its commit. */
function mayChange({ type, shared, text }: StatementRow): boolean {
  if (type === 'policy') return shared === 1;
  const body = findBody(text);
  return body?.type !== 'commit' || body.backupVersion > 1;
}
