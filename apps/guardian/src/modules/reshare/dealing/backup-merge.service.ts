import { Injectable, Inject } from '@nestjs/common';
import {
  type Parcel,
  type ReshareRecord,
  parseEnvelopeOf,
  type BackupCopy,
  type HistoryReport,
  parseGuardianIndex,
  type ParsedStatement,
  readCommit,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { type VerifiedBackupCopy, CopyImportService } from '../../backups/storage/copy-import.service.js';
import { DamageMarkService } from '../../backups/storage/damage-mark.service.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { BackupRecordService } from '../../records/backup-record.service.js';
import { RecordEntryService, type CheckedRecord } from '../../records/record-entry.service.js';
import type { CopyReports } from './record-handover.service.js';

export type Lookup = Pick<Parcel, 'lookupId' | 'nonce'>;

export interface Download {
  readonly verified: VerifiedBackupCopy;
  /** Null if no guardian has it intact. */
  readonly payload: Uint8Array | null;
  readonly fetched: CopyReports;
  /** Index of the guardian to which the copy's statements are attributed. */
  readonly source: number;
}

/** Stores a fetched backup together with its history, merged from the old guardians' reports. */
@Injectable()
export class BackupMergeService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly copies: CopyImportService,
    private readonly entries: RecordEntryService,
    private readonly records: BackupRecordService,
    private readonly pending: PendingRecordService,
    private readonly federation: FederationService,
    private readonly marks: DamageMarkService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * If no guardian supplies the policy that the backup's receipts name, the backup is stored but locked until one does.
   *
   * @param onStored - Called as soon as the transaction has committed.
   * @returns False, with nothing stored, if that policy is missing and no guardian could be asked for it later.
   */
  async store(
    record: ReshareRecord,
    { verified, payload, fetched, source }: Download,
    lookup: Lookup,
    onStored: () => void,
  ): Promise<boolean> {
    const { membership } = record;
    const { id: manifestId } = verified.manifest;
    const subject = { kind: 'backup', id: verified.manifest.body.header.backupId } as const;
    const { reports } = fetched;
    const all = [...reports, reportOf(verified.copy, source)];
    const commit = parseEnvelopeOf(verified.copy.commit, 'commit');
    const checked = await this.entries.check(subject, all, membership.current, [commit.id]);
    if (isLastChance(record, reports) && !hasPolicy(checked, commit)) return false;
    const planKeys = await this.records.openPlanKeys(checked);
    const now = this.clock.now();
    // A continuing guardian encrypts under its current key, because the reshare may still be aborted.
    const { epoch } = this.federation.ownPosition(await this.federation.current());
    const merged = await this.db.write(async (tx) => {
      await this.copies.insert(tx, verified, payload, lookup, { epoch, now });
      const outcome = await this.records.merge(tx, { ...checked, planKeys }, true, now);
      const tried = fetched.isStale() ? null : { reporters: reports.map(({ index }) => index), at: now };
      if (!outcome.isSettled || tried === null)
        await this.pending.save(tx, subject, { ...outcome, cause: manifestId, tried });
      return outcome;
    });
    onStored();
    if (payload === null) await this.marks.mark('version', manifestId, ['payload']);
    if (merged.isLocked)
      this.log.warn({ subject }, 'record is incomplete and locked until other guardians supply the rest');
    await this.records.finish(merged);
    return true;
  }
}

/** The statements in a copy, as a report without times. They are all that this node has if no guardian reports. */
function reportOf({ policy, policyParcels, planKey, said }: BackupCopy, index: number): HistoryReport {
  const undated = { receivedAt: 0, planKey };
  const entries = [
    { ...undated, text: policy, parcels: policyParcels, shared: false },
    ...said.map(({ text, parcels }) => ({ ...undated, text, parcels, shared: true })),
  ];
  return { index: parseGuardianIndex(index), isWitness: false, ownerKey: null, entries };
}

/** Whether fewer than q guardians have reported and all old guardians are leaving, so none can be asked later. */
function isLastChance({ membership, proposal }: ReshareRecord, reports: readonly HistoryReport[]): boolean {
  const { guardians, size } = membership.current;
  const stays = guardians.some(({ index }) => proposal.successor.guardians.some((next) => next.index === index));
  return !stays && !size.hasApprovalQuorum(reports.map(({ index }) => index));
}

function hasPolicy({ entries }: CheckedRecord, commit: ParsedStatement<'commit'>): boolean {
  const { policyId } = readCommit(commit.body);
  return entries.some(({ statement }) => statement.id === policyId);
}
