import { Inject, Injectable } from '@nestjs/common';
import { type HistoryReport, parseGuardianIndex } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { PendingRecordService, type PendingRecord } from '../backups/storage/pending-record.service.js';
import { FederationService } from '../membership/federation.service.js';
import { BackupRecordService, type RecordOutcome } from './backup-record.service.js';
import { ClaimRecordService } from './claim-record.service.js';
import { EvidenceTransferService } from './evidence-transfer.service.js';
import { RecordEntryService } from './record-entry.service.js';
import type { Witnesses } from './report.client.js';
import { LocalRecordService } from './local-record.service.js';

/** Merges other guardians' reports on one record with this node's own copy. */
@Injectable()
export class RecordMergeService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly pending: PendingRecordService,
    private readonly local: LocalRecordService,
    private readonly entries: RecordEntryService,
    private readonly backups: BackupRecordService,
    private readonly claims: ClaimRecordService,
    private readonly evidence: EvidenceTransferService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Merges the reports and updates the pending entry. A failure is logged and does not affect other records. */
  async complete(pending: PendingRecord, reports: readonly HistoryReport[], witnesses: Witnesses): Promise<void> {
    const { subject } = pending;
    try {
      const tried = { reporters: reports.map(({ index }) => index), at: this.clock.now() };
      const { isLocked, isSettled } = await this.#merge(pending, reports, witnesses);
      await this.db.write((tx) => this.pending.settle(tx, pending, isSettled ? null : { isLocked, tried }));
      if (isLocked === pending.isLocked) return;
      if (isLocked) this.log.warn({ subject }, 'record is incomplete and locked until other guardians supply the rest');
      else this.log.info({ subject }, 'record is no longer locked');
    } catch (error) {
      witnesses.signal?.throwIfAborted();
      this.log.error({ err: error, subject }, 'record cannot be stored');
    }
  }

  async #merge(
    { subject, isLocked }: PendingRecord,
    reports: readonly HistoryReport[],
    { config, signal }: Witnesses,
  ): Promise<RecordOutcome> {
    const self = this.federation.findSelf(config);
    const state = { ...(await this.local.stateOf(subject)), isWitness: true, entries: [] };
    const all = self === null ? reports : [...reports, { ...state, index: parseGuardianIndex(self.index) }];
    const record = await this.entries.check(subject, all, config);
    if (subject.kind === 'backup') {
      const planKeys = await this.backups.openPlanKeys(record);
      const merged = await this.db.write(async (tx) => {
        const outcome = await this.backups.merge(tx, { ...record, planKeys }, isLocked, this.clock.now());
        await this.claims.settleTakeOvers(tx, record);
        return outcome;
      });
      return { ...merged, isSettled: (await this.backups.finish(merged)) && merged.isSettled };
    }
    const merged = await this.claims.merge(
      record,
      config.size,
      isLocked || self === null || this.federation.lacksParts,
    );
    const peers = reports.map(({ index }) => index);
    return { ...merged, isSettled: (await this.evidence.fetchMissing(subject.id, peers, signal)) && merged.isSettled };
  }
}
