import { Inject, Injectable } from '@nestjs/common';
import { lruCache } from '@wardkeep/crypto/internal';
import type { BackupCopy, BackupId, KnownBackup, ReshareRecord, StatementId } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { Pacer } from '../../../platform/tasks/pacer.js';
import { TaskGroup } from '../../../platform/tasks/task-group.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { type VerifiedBackupCopy, CopyImportService } from '../../backups/storage/copy-import.service.js';
import { SourceClient } from '../../records/source.client.js';
import { ReshareContentRepository } from '../state/reshare-content.repository.js';
import { BackupMergeService, type Lookup, type Download } from './backup-merge.service.js';
import { PayloadClient } from './payload.client.js';
import { type CopyReports, RecordHandoverService } from './record-handover.service.js';

const COPIES_PER_REQUEST = 64;
/** Larger than the number of backups in the batches in flight. */
const MAX_VERIFIED = 1500;
/** A copy with a longer history is not cached, so that memory stays bounded. */
const MAX_MEMOIZED_STATEMENTS = 16;

/** A verified copy with its part of the old epoch. */
type VerifiedCopy = VerifiedBackupCopy & KnownBackup;

/** The sources of a backup's payload and history. */
interface Suppliers {
  /** Indexes of the guardians that hold it. */
  readonly dealers: readonly number[];
  readonly reportsOn: (backupId: BackupId) => Promise<CopyReports>;
}

/** Fetches the backups that a new guardian lacks, and stores them once the dealings supply their lookup ids. */
@Injectable()
export class BackupFetchService {
  /** Versions that no guardian supplied at the last attempt, each with the id of its reshare. */
  readonly #missing = new Map<StatementId, string>();
  /** Verified copies not yet stored, by reshare and manifest. Each is reused and has about seven signatures. */
  readonly #verified = lruCache<string, VerifiedCopy>(MAX_VERIFIED);

  constructor(
    private readonly db: Database,
    private readonly contents: ReshareContentRepository,
    private readonly copies: CopyImportService,
    private readonly backups: BackupRepository,
    private readonly handover: RecordHandoverService,
    private readonly payloads: PayloadClient,
    private readonly sources: SourceClient,
    private readonly merge: BackupMergeService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** See {@link RecordHandoverService.transferStatus}. */
  status(reshareId: string) {
    const missing = [...this.#missing.values()].filter((id) => id === reshareId).length;
    return this.handover.transferStatus(reshareId, missing);
  }

  /** Fetches and verifies copies from the old guardians. Omits backups that no guardian supplies. */
  async fetchCopies(
    record: ReshareRecord,
    manifestIds: readonly StatementId[],
  ): Promise<ReadonlyMap<StatementId, KnownBackup>> {
    const found = new Map<StatementId, KnownBackup>();
    for (const id of manifestIds) {
      const copy = await this.#findCopy(record, id);
      if (copy !== null) found.set(id, copy);
    }
    const suppliers = new Set(await this.handover.oldGuardians(record));
    for (;;) {
      const missing = manifestIds.filter((id) => !found.has(id)).slice(0, COPIES_PER_REQUEST);
      const [index] = this.sources.slowestLast(suppliers, 'backupCopies');
      if (index === undefined || missing.length === 0) break;
      const copies = await this.#request(record, index, missing);
      if (copies.length === 0) suppliers.delete(index);
      for (const copy of copies) {
        found.set(copy.manifest.id, copy);
        this.#missing.delete(copy.manifest.id);
      }
    }
    for (const id of manifestIds) if (!found.has(id)) this.#miss(record, id, 'copy');
    return found;
  }

  /**
   * Stores the backups that this node lacks, with their payloads and histories.
   *
   * @param lookups - The lookup ids from the dealings, by manifest.
   * @returns Whether all are stored now.
   */
  async storeMissing(
    record: ReshareRecord,
    backups: readonly KnownBackup[],
    lookups: ReadonlyMap<StatementId, Lookup>,
    dealers: readonly number[],
  ): Promise<boolean> {
    const from = { dealers, reportsOn: this.handover.reportsFor(record, backups) };
    const group = new TaskGroup();
    const pacer = new Pacer();
    let hasAll = true;
    for (const [manifestId, lookup] of lookups) {
      await pacer.giveWay();
      if ((await this.backups.findCommitted(this.db, manifestId)) !== null) continue;
      const download = await this.#download(record, manifestId, from);
      if (download === false) {
        hasAll = false;
        continue;
      }
      const { verified, payload, fetched } = download;
      const statements = fetched.reports.reduce((sum, { entries }) => sum + entries.length, verified.copy.said.length);
      await group.add(verified.manifest.body.header.backupId, { statements, bytes: payload?.length ?? 0 }, async () => {
        const isStored = await this.merge.store(record, download, lookup, () => {
          this.#missing.delete(manifestId);
          this.#verified.delete(`${record.id}/${manifestId}`);
        });
        if (!isStored) hasAll = this.#miss(record, manifestId, 'policy');
      });
    }
    await group.flush();
    return hasAll;
  }

  async #download(record: ReshareRecord, manifestId: StatementId, from: Suppliers): Promise<Download | false> {
    const verified = await this.#findCopy(record, manifestId);
    if (verified === null) return this.#miss(record, manifestId, 'copy');
    const holders = [...new Set([...from.dealers, ...(await this.handover.oldGuardians(record))])];
    const supplied = await this.payloads.download(holders, verified.manifest, record.membership.current);
    if (supplied === 'later') return this.#miss(record, manifestId, 'payload');
    // The shares are still worth keeping: one intact payload, in any share file, makes the backup whole again.
    const payload = supplied === 'lost' ? null : supplied;
    const fetched = await from.reportsOn(verified.manifest.body.header.backupId);
    return { verified, payload, fetched, source: holders[0] ?? record.conductor };
  }

  #miss({ id }: ReshareRecord, manifestId: StatementId, part: 'copy' | 'payload' | 'policy'): false {
    if (this.#missing.get(manifestId) !== id)
      this.log.warn({ manifestId, part }, 'no guardian has supplied this backup yet');
    this.#missing.set(manifestId, id);
    return false;
  }

  async #findCopy(record: ReshareRecord, manifestId: StatementId): Promise<VerifiedCopy | null> {
    const cached = this.#verified.get(`${record.id}/${manifestId}`);
    if (cached !== undefined) return cached;
    const text = await this.contents.find(manifestId);
    return text === null ? null : this.#verify(record, JSON.parse(text) as BackupCopy);
  }

  /**
   * @returns Null if the copy lacks the part of its first epoch or of the old epoch.
   * @throws ProtocolError as {@link CopyImportService.verify}.
   */
  #verify({ membership }: ReshareRecord, copy: BackupCopy): VerifiedCopy | null {
    const verified = this.copies.verify(copy, membership);
    const epochPart = verified?.parts.find(({ epoch }) => epoch === membership.current.epoch);
    return verified === null || epochPart === undefined ? null : { ...verified, epochPart };
  }

  #memoize({ id }: ReshareRecord, copy: VerifiedCopy): void {
    if (copy.copy.said.length > MAX_MEMOIZED_STATEMENTS) return;
    this.#verified.set(`${id}/${copy.manifest.id}`, copy);
  }

  async #request(record: ReshareRecord, index: number, manifestIds: readonly string[]): Promise<VerifiedCopy[]> {
    const response = await this.sources.post(index, 'backupCopies', { manifestIds });
    if (response === null) return [];
    const verified = response.copies.flatMap((copy) => {
      try {
        const found = this.#verify(record, copy);
        if (found !== null && manifestIds.includes(found.manifest.id)) return found;
        this.sources.fail(index, 'backupCopies', 'invalid', 'WRONG_SUBJECT', { manifestId: found?.manifest.id });
      } catch (error) {
        this.sources.reject(index, 'backupCopies', error);
      }
      return [];
    });
    if (verified.length === response.copies.length) this.sources.succeed(index, 'backupCopies');
    await this.db.write(async (tx) => {
      for (const { manifest, copy } of verified)
        await this.contents.save(tx, record.id, manifest.id, JSON.stringify(copy));
    });
    for (const copy of verified) this.#memoize(record, copy);
    return verified;
  }
}
