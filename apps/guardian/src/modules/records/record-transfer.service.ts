import { once } from 'node:events';
import { Injectable, Inject } from '@nestjs/common';
import { type GuardianIndex, parseGuardianIndex, type HistoryReport } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { TaskGroup } from '../../platform/tasks/task-group.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { PendingRecordService, type PendingRecord } from '../backups/storage/pending-record.service.js';
import { FederationService } from '../membership/federation.service.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { ChangeScanService } from './change-scan.service.js';
import { ClaimRecordService } from './claim-record.service.js';
import { RECORDS_AT_ONCE, ReportClient, type Witnesses } from './report.client.js';
import { RecordEntryService } from './record-entry.service.js';
import { BackupRecordService, type RecordOutcome } from './backup-record.service.js';
import { EvidenceTransferService } from './evidence-transfer.service.js';
import { LocalRecordService } from './local-record.service.js';

/** Retry intervals for asking the same guardians again, for locked records and for all others. */
const LOCKED_RETRY_MS = 10 * 60_000;
const RETRY_MS = 86_400_000;
/** Extra time for the remaining guardians once a quorum has responded; a stalled one cannot prolong a freeze. */
const GRACE_MS = 5000;

/** Options of one catch-up pass. */
interface Pass extends Witnesses {
  /** Restricts the pass to these guardians of the config. */
  readonly among?: readonly number[];
  /** Asks for incomplete claims again even if they were tried recently, because some witnesses are about to leave. */
  readonly isLastChance?: boolean;
  /** Guardians that are asked even if they were unreachable a moment ago. */
  readonly awaited?: readonly number[];
}

/** The one mechanism by which joining, restored and returning guardians get the records of the others. */
@Injectable()
export class RecordTransferService {
  readonly #queue = new SerialQueue();

  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly status: PeerStatusService,
    private readonly scanner: ChangeScanService,
    private readonly pending: PendingRecordService,
    private readonly client: ReportClient,
    private readonly db: Database,
    private readonly local: LocalRecordService,
    private readonly entries: RecordEntryService,
    private readonly backups: BackupRecordService,
    private readonly claims: ClaimRecordService,
    private readonly evidence: EvidenceTransferService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Scans the witnesses' logs, then fetches and merges every record that differs.
   *
   * @returns Whether this node now has everything that q of the witnesses had when the pass began. It counts itself if it is one.
   */
  async catchUp(pass: Pass): Promise<boolean> {
    return pass.config.size.hasApprovalQuorum(await this.fetchFrom(pass));
  }

  /** As {@link catchUp}, but returns the witnesses of which this node now has everything. */
  fetchFrom(pass: Pass): Promise<ReadonlySet<GuardianIndex>> {
    return this.#queue.run(() => this.#catchUp(pass));
  }

  /** Whether a pass could find anything: a record is pending, or the log of a reachable guardian has grown. */
  async hasWork(): Promise<boolean> {
    const membership = await this.federation.current();
    const { index: own } = this.federation.ownPosition(membership);
    for (const { index } of membership.current.guardians)
      if (index !== own && !this.status.isUnreachable(index) && !(await this.scanner.isCurrent(index))) return true;
    for (const kind of ['claim', 'backup'] as const) if ((await this.pending.page(kind, '', 1)).length > 0) return true;
    return false;
  }

  async #catchUp(pass: Pass): Promise<ReadonlySet<GuardianIndex>> {
    const { config, among, awaited = [] } = pass;
    const { index: own } = this.federation.ownPosition(await this.federation.current());
    const witnesses = config.guardians
      .map(({ index }) => parseGuardianIndex(index))
      .filter((index) => among?.includes(index) ?? true);
    const responded = new Set(witnesses.filter((index) => index === own));
    const others = witnesses.filter((index) => index !== own);
    // A guardian that was unreachable a moment ago could cost a timeout, so it is asked only if it is needed.
    const unreachable = others.filter((index) => this.status.isUnreachable(index) && !awaited.includes(index));
    const present = others.filter((index) => !unreachable.includes(index));
    await this.#scanAll(present, responded, pass);
    if (!config.size.hasApprovalQuorum(responded)) await this.#scanAll(unreachable, responded, pass);
    await this.pending.addEarlierCopies();
    const counted = witnesses.filter((index) => index === own);
    const reporting = new Set([...responded].filter((index) => index !== own));
    // Claims go first, because their overrides decide which owner keys have rights over backups.
    for (const kind of ['claim', 'backup'] as const)
      for (const silent of await this.#completeAll(kind, reporting, counted, pass)) responded.delete(silent);
    return responded;
  }

  /** Scans peers concurrently, and abandons the slowest soon after a quorum responds. Cursors keep the progress. */
  async #scanAll(
    peers: readonly GuardianIndex[],
    responded: Set<GuardianIndex>,
    { config, signal }: Pass,
  ): Promise<void> {
    const late = new AbortController();
    const giveUp = (): void => late.abort();
    const givenUp = once(late.signal, 'abort');
    let timer: NodeJS.Timeout | undefined;
    signal?.throwIfAborted();
    signal?.addEventListener('abort', giveUp);
    const scans = peers.map(async (index) => {
      const isWhole = await this.scanner.scan(index, { config, signal: late.signal });
      late.signal.throwIfAborted();
      if (isWhole) responded.add(index);
      if (config.size.hasApprovalQuorum(responded)) timer ??= setTimeout(giveUp, GRACE_MS);
    });
    try {
      await Promise.race([givenUp, Promise.all(scans)]);
    } finally {
      clearTimeout(timer);
      giveUp();
      signal?.removeEventListener('abort', giveUp);
    }
    signal?.throwIfAborted();
  }

  /**
   * @param counted - This node, if it is a witness: it counts without a report.
   * @returns The guardians that failed to report a record. They are removed from `reporting`, unless they were only slow:
   *   without those, another could make itself indispensable and then stall.
   */
  async #completeAll(
    kind: 'claim' | 'backup',
    reporting: Set<GuardianIndex>,
    counted: readonly GuardianIndex[],
    pass: Pass,
  ): Promise<GuardianIndex[]> {
    const silent: GuardianIndex[] = [];
    const isForced = kind === 'claim' && pass.isLastChance === true;
    for (let after: string | undefined = ''; after !== undefined;) {
      pass.signal?.throwIfAborted();
      const page: PendingRecord[] = await this.pending.page(kind, after, RECORDS_AT_ONCE);
      const due = page.filter((each) => isForced || isDue(each, [...reporting], this.clock.now()));
      const subjects = due.map(({ subject }) => subject);
      const reports = await this.client.reports([...reporting], subjects, pass, counted);
      const group = new TaskGroup();
      for (const each of due) {
        const own = reports.get(each.subject.id) ?? [];
        const size = { statements: own.reduce((sum, { entries }) => sum + entries.length, 0), bytes: 0 };
        // Claims can affect each other, so they share a key and are merged in turn.
        await group.add(kind === 'claim' ? kind : each.subject.id, size, () => this.#completeRecord(each, own, pass));
      }
      await group.flush();
      const missing = [...reporting].filter((index) =>
        [...reports.values()].some((some) => some.every((report) => report.index !== index)),
      );
      for (const index of missing) if (!this.client.isSlow(index)) reporting.delete(index);
      silent.push(...missing);
      after = page.at(-1)?.subject.id;
    }
    return silent;
  }

  /** Merges the reports and updates the pending entry. A failure is logged and does not affect other records. */
  async #completeRecord(
    pending: PendingRecord,
    reports: readonly HistoryReport[],
    witnesses: Witnesses,
  ): Promise<void> {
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

function isDue({ isLocked, tried }: PendingRecord, reporting: readonly number[], now: number): boolean {
  if (tried === null || reporting.some((index) => !tried.reporters.includes(index))) return true;
  return reporting.length > 0 && Math.abs(now - tried.at) >= (isLocked ? LOCKED_RETRY_MS : RETRY_MS);
}
