import { Inject, Injectable } from '@nestjs/common';
import { earliest, type RecordChanges, RELATED_LIMITS } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { FederationService } from '../membership/federation.service.js';
import { PullService } from '../replication/pull.service.js';
import { RecordLogRepository } from './record-log.repository.js';
import { ReportClient, type Witnesses } from './report.client.js';

/** Differences between acceptance times up to this are ordinary replication delay, in milliseconds. */
const SLACK_MS = 10 * 60_000;
/** Bounds of one scan, so that a peer with an endless log can neither block this node nor fill its disk. The next scan continues. */
const MAX_PAGES = 10_000;
const MAX_QUEUED = 10_000;

/** `instances` counts the peer's restores, each of which gives it another log. */
const cursor = z.object({ instances: z.int(), next: z.int() });

/** Finds the records in which a peer has a statement that this node lacks or received late, and queues them for transfer. */
@Injectable()
export class ChangeScanService {
  #skips = 0;

  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly settings: SettingsRepository,
    private readonly pulls: PullService,
    private readonly client: ReportClient,
    private readonly records: RecordLogRepository,
    private readonly pending: PendingRecordService,
    private readonly backups: BackupRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Rises whenever a scan passes over a backup that this node does not hold. A report on a backup that is being copied may be out of
   * date if this has changed since it was requested.
   */
  get skips(): number {
    return this.#skips;
  }

  /** Scans a peer's log from where the last scan ended. Returns whether this node has now seen all of it. */
  async scan(peer: number, witnesses: Witnesses): Promise<boolean> {
    // Ordinary replication goes first: it is cheaper, and it brings nearly everything.
    await this.#pull(peer, witnesses.signal);
    const { name, instances, next } = await this.#cursorOf(peer);
    let after = next;
    for (let [pages, queued] = [0, 0]; pages < MAX_PAGES && queued < MAX_QUEUED; pages++) {
      const page = await this.client.changes(peer, after, witnesses);
      if (page === null) return false;
      const related = await this.#queueRelated(peer, page.entries, witnesses);
      if (related === null) return false;
      queued += related;
      if (page.next !== after)
        queued += await this.db.write(async (tx) => {
          await this.settings.save(tx, name, JSON.stringify({ instances, next: page.next }));
          return this.#queue(tx, page.entries);
        });
      if (page.end) return true;
      if (page.next === after) break;
      after = page.next;
    }
    this.log.info({ peer, after }, 'scan of a peer has not reached the end of its log');
    return false;
  }

  /** Whether a peer's log, as of the last pull, ends where the last scan did. */
  async isCurrent(peer: number): Promise<boolean> {
    return (await this.#cursorOf(peer)).next === this.pulls.findLogSize(peer);
  }

  async #cursorOf(peer: number) {
    const instances = (await this.federation.current()).instances.filter(({ index }) => index === peer).length;
    const name = `record-cursor/${peer}` as const;
    const stored = cursor.nullable().parse(JSON.parse((await this.settings.find(name)) ?? 'null'));
    return { name, instances, next: stored?.instances === instances ? stored.next : 0 };
  }

  /** The scan does not depend on the pull, which stops at statements of an epoch that this node has not entered. */
  async #pull(peer: number, signal?: AbortSignal): Promise<void> {
    try {
      await this.pulls.pull(peer, signal);
    } catch (error) {
      signal?.throwIfAborted();
      this.log.debug({ err: error, peer }, 'pull before a scan failed');
    }
  }

  /**
   * A statement about a backup that this node lacks still counts for its owner's other items, whose reports carry it.
   *
   * @returns How many of those were queued; null if the peer did not name them.
   */
  async #queueRelated(peer: number, entries: RecordChanges['entries'], witnesses: Witnesses): Promise<number | null> {
    const causes = new Map<string, string>();
    for (const { id, subject, backupId } of await this.#selectDiffering(this.db, entries)) {
      const named = subject.kind === 'backup' ? subject.id : backupId;
      if (named !== undefined) causes.set(named, id);
    }
    if (causes.size === 0 || !(await this.backups.hasCommitted(this.db))) return 0;
    const held = await this.records.findHeld(this.db, [...causes.keys()]);
    const lacking = [...causes.keys()].filter((id) => !held.has(id));
    let queued = 0;
    while (lacking.length > 0) {
      const asked = lacking.splice(0, RELATED_LIMITS.backups);
      const related = await this.client.related(peer, asked, witnesses);
      if (related === null) return null;
      if (related.length === 0) continue;
      const cause = causes.get(asked[0] ?? '') ?? '';
      queued += await this.db.write(async (tx) => {
        const ids = await this.records.findHeld(tx, related);
        for (const id of ids) await this.pending.add(tx, { kind: 'backup', id }, cause);
        return ids.size;
      });
    }
    return queued;
  }

  /** The statements that this node lacks or received late. */
  async #selectDiffering(reader: Reads, entries: RecordChanges['entries']): Promise<RecordChanges['entries']> {
    if (entries.length === 0) return [];
    const ids = entries.map(({ id }) => id);
    const own = new Map((await this.records.listTimes(reader, ids)).map((row) => [row.id, row]));
    return entries.filter(({ id, receivedAt }) => {
      const row = own.get(id);
      return row === undefined || row.received_at - earliest(receivedAt, row.not_before) > SLACK_MS;
    });
  }

  /** @returns How many records were queued. */
  async #queue(tx: Tx, entries: RecordChanges['entries']): Promise<number> {
    const differing = await this.#selectDiffering(tx, entries);
    const backupIds = differing.flatMap(({ subject }) => (subject.kind === 'backup' ? [subject.id] : []));
    const held = backupIds.length === 0 ? new Set() : await this.records.findHeld(tx, backupIds);
    // The record of any other backup comes with the backup.
    const wanted = differing.filter(({ subject }) => subject.kind === 'claim' || held.has(subject.id));
    if (wanted.length < differing.length) this.#skips += 1;
    const bySubject = new Map(wanted.map((entry) => [entry.subject.id, entry]));
    for (const { subject, id } of bySubject.values()) await this.pending.add(tx, subject, id);
    return bySubject.size;
  }
}
