import { Injectable } from '@nestjs/common';
import type { ReshareView } from '@wardkeep/operator';
import type { BackupId, HistoryReport, KnownBackup, ReshareRecord, StatementId } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { DetailsTransferService } from '../../claims/identity/details-transfer.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { PeerStatusService } from '../../peers/peer-status.service.js';
import { ChangeScanService } from '../../records/change-scan.service.js';
import { MemoryService } from '../../records/memory.service.js';
import { RecordTransferService } from '../../records/record-transfer.service.js';
import { RECORDS_AT_ONCE, ReportClient } from '../../records/report.client.js';
import { SourceClient } from '../../records/source.client.js';

/** Time limit for fetching the people named in claims and death notices. */
const PEOPLE_MS = 60_000;

/** The old guardians' reports on a backup that is being copied. */
export interface CopyReports {
  readonly reports: readonly HistoryReport[];
  /** Whether a statement may have been missed since the fetch. Call it in the transaction that stores the backup. */
  isStale(): boolean;
}

/** Decides when, and from which guardians, a guardian of the next epoch fetches backup and claim records. */
@Injectable()
export class RecordHandoverService {
  /** The reshare for which the claims have been fetched ahead of the freeze. */
  #startedFor: StatementId | null = null;
  /** The reshare in which this node waits for reports before it signs `prepared`. */
  #waitingIn: StatementId | null = null;

  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly status: PeerStatusService,
    private readonly transfer: RecordTransferService,
    private readonly scanner: ChangeScanService,
    private readonly client: ReportClient,
    private readonly sources: SourceClient,
    private readonly named: DetailsTransferService,
    private readonly pending: PendingRecordService,
    private readonly memory: MemoryService,
  ) {}

  /**
   * @param unsupplied - Number of backups that no guardian has supplied.
   * @returns Counts of missing and locked backups, with the sources' problems; null when nothing is outstanding.
   */
  async transferStatus(reshareId: string, unsupplied: number): Promise<NonNullable<ReshareView['transfer']> | null> {
    const isFetching = this.federation.lacksPartsOf(reshareId);
    const missing = isFetching ? unsupplied : 0;
    const locked = await this.pending.countLocked();
    const isComplete = missing + locked === 0 && !(isFetching && this.#waitingIn === reshareId);
    return isComplete ? null : { missing, locked, sources: this.sources.problems() };
  }

  /** The old guardians other than this one. */
  async oldGuardians({ membership }: ReshareRecord): Promise<number[]> {
    const own = this.federation.ownPosition(await this.federation.current()).index;
    return membership.current.guardians.map(({ index }) => index).filter((index) => index !== own);
  }

  /** Returns a function that fetches the reports on one of these backups, and prefetches the following ones. */
  reportsFor(record: ReshareRecord, backups: readonly KnownBackup[]): (backupId: BackupId) => Promise<CopyReports> {
    const ids = backups.map(({ manifest }) => manifest.body.header.backupId);
    const config = record.membership.current;
    let fetched: ReadonlyMap<string, readonly HistoryReport[]> = new Map();
    let [at, skips] = [0, 0];
    return async (backupId) => {
      // Claims go first: their overrides decide which owner keys have rights, and most data should precede the freeze.
      if (this.#startedFor !== record.id) await this.transfer.catchUp({ config });
      this.#startedFor = record.id;
      at = Math.max(at, ids.indexOf(backupId, at));
      if (!fetched.has(backupId)) {
        const next = [backupId, ...ids.slice(at + 1, at + RECORDS_AT_ONCE)].map(
          (id) => ({ kind: 'backup', id }) as const,
        );
        ({ skips } = this.scanner);
        fetched = await this.client.reports(await this.oldGuardians(record), next, { config });
      }
      return { reports: fetched.get(backupId) ?? [], isStale: () => this.scanner.skips !== skips };
    };
  }

  /**
   * Fetches the changes up to the freeze. An evaluated guess is known to t guardians, so at least one of any q frozen
   * guardians reports it.
   *
   * @returns Whether q of them have reported. After the transition, q guardians of the new config also suffice, because
   *   r of those are prepared.
   */
  async fetchFinal(record: ReshareRecord): Promise<boolean> {
    const { id, membership, freezes, proposal } = record;
    const among = [...freezes.values()].map(({ index }) => index);
    let config = membership.current;
    let isComplete = await this.transfer.catchUp({ config, among, isLastChance: true });
    const { current } = await this.federation.current();
    if (!isComplete && current.id === proposal.successor.id) {
      config = current;
      isComplete = await this.transfer.catchUp({ config });
    }
    if (isComplete) await this.memory.carryOver({ config });
    this.#waitingIn = isComplete ? null : id;
    if (isComplete && this.federation.findSelf(membership.current) === null) await this.#learnPeople(record);
    return isComplete;
  }

  /** Fetches the changes between the freeze and the transition, before departing guardians erase their keys. */
  async fetchRest({ membership: { current: config } }: ReshareRecord): Promise<void> {
    const among = config.guardians.map(({ index }) => index).filter((index) => !this.status.isUnreachable(index));
    await this.transfer.catchUp({ config, among, isLastChance: true });
  }

  /** Fetches the people named in death notices, which no record transfer brings. */
  async #learnPeople({ freezes }: ReshareRecord): Promise<void> {
    const until = this.clock.now() + PEOPLE_MS;
    await Promise.all(
      [...freezes.values()].map(async ({ index }) => {
        for (let after = 0; this.clock.now() < until;) {
          const response = await this.sources.post(index, 'namedPeople', { after });
          if (response === null) return;
          this.sources.succeed(index, 'namedPeople');
          for (const { statementId, sealed } of response.people) await this.named.take(statementId, sealed);
          const next = response.next ?? 0;
          if (next <= after) return;
          after = next;
        }
      }),
    );
  }
}
