import { Injectable } from '@nestjs/common';
import {
  MAX_BATCH_BACKUPS,
  batchDueAt,
  type BatchRecord,
  dealingProgress,
  type DealingProgress,
  type FreezeRecord,
  type ReshareRecord,
  type SealedConfig,
  shortfallOf,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { BackupFetchService } from '../dealing/backup-fetch.service.js';
import { ConsentService } from '../state/consent.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';
import { ConsentQuorumService } from './consent-quorum.service.js';
import { CourseService } from './course.service.js';
import { PartsProgressService } from './parts-progress.service.js';

/** Batches in flight. Two keep guardians busy during round trips; every further one costs each node memory. */
const MAX_OPEN_BATCHES = 2;
/** How long to wait for the remaining guardians to freeze, beyond the required q. */
const FREEZE_WAIT_MS = 15_000;
/** Cache lifetime of the committed versions. Later enrolments are dealt at the latest after the freeze call. */
const LIST_MS = 10_000;
/** Maximum commitment points per batch, so that a dealing fits into one peer response. */
const BATCH_POINTS = 12_000;
/** Every node holds a few batches in memory, so they are small unless that would make too many. */
const SMALL_BATCH = 500;
/** Half the batches that a course can name; the rest is for retries and late enrolments. */
const PLANNED_BATCHES = 500;

/** The counted freezes and the union of their committed versions. */
interface Frozen {
  readonly committed: ReadonlySet<StatementId>;
  readonly freezeIds: StatementId[];
}

/** Leads a reshare that this guardian proposed, from the first batch to the course (the protocol's `conductor`). */
@Injectable()
export class CoordinatorService {
  #listed: { readonly for: StatementId; readonly at: number; readonly ids: ReadonlySet<StatementId> } | null = null;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly backups: BackupRepository,
    private readonly courses: CourseService,
    private readonly fetcher: BackupFetchService,
    private readonly progress: PartsProgressService,
    private readonly operatorConsent: ConsentService,
    private readonly consents: ConsentQuorumService,
    private readonly signer: ReshareSignerService,
  ) {}

  /**
   * Takes the next step: announces batches, selects dealings, calls the freeze, or proposes a course.
   *
   * @returns Whether to poll again soon, because no statement announces that new guardians have computed their shares.
   */
  async lead(record: ReshareRecord, agreed: SealedConfig): Promise<boolean> {
    const { id: reshareId, call } = record;
    const progress = dealingProgress(record, this.clock.now());
    const { open } = progress;
    // The record is stale after a selection, whose statement starts the next run.
    for (const batch of open) if (await this.#select(record, batch)) return false;
    if (record.courses.size > 0 || open.length >= MAX_OPEN_BATCHES) return false;
    const own = await this.#ownCommitted(reshareId);
    const frozen =
      call === null ? { committed: own, freezeIds: [] } : await this.#frozen(record, call.seenAt, own, progress);
    if (frozen === null) return false;
    const groups = groupsOf(record, progress, frozen.committed);
    if (groups.length > 0)
      await this.#announce(
        record,
        slicesOf(record, groups, frozen.committed.size).slice(0, MAX_OPEN_BATCHES - open.length),
      );
    if (open.length > 0 || groups.length > 0) return false;
    if (call === null) {
      if (!(await this.operatorConsent.mayFreeze(record, agreed))) return false;
      if (!(await this.consents.hasQuorum(record, progress.absent))) return false;
      if (!(await this.progress.isComplete(record))) return true;
      this.#listed = null;
      await this.signer.sign('reshare-freeze-call', { reshareId });
      return false;
    }
    const selectionIds = [...record.batches.values()].flatMap(({ selected }) => selected?.id ?? []);
    const { freezeIds, committed } = frozen;
    const leftBehind = progress.leftBehind.map(({ manifestId }) => manifestId).filter((id) => committed.has(id));
    await this.signer.sign('reshare-course', { reshareId, freezeIds, selectionIds, leftBehind });
    return false;
  }

  async #ownCommitted(reshareId: StatementId): Promise<ReadonlySet<StatementId>> {
    const now = this.clock.now();
    if (this.#listed?.for !== reshareId || Math.abs(now - this.#listed.at) >= LIST_MS)
      this.#listed = { for: reshareId, at: now, ids: new Set(await this.backups.listCommittedIds(this.db)) };
    return this.#listed.ids;
  }

  /**
   * Skips a freeze whose list is unavailable or names a backup that no guardian supplies; otherwise one guardian could
   * block the reshare. A version that q guardians committed is always in one of the other freezes.
   *
   * @param own - This guardian's committed versions.
   * @returns Null until q guardians have frozen and the wait for the others is over.
   */
  async #frozen(
    record: ReshareRecord,
    calledAt: number,
    own: ReadonlySet<StatementId>,
    { absent }: DealingProgress,
  ): Promise<Frozen | null> {
    const { size, current } = record.membership;
    const committed = new Set<StatementId>();
    const counted: FreezeRecord[] = [];
    for (const freeze of record.freezes.values()) {
      const isRepeated = counted.some(({ pages }) => pages.join() === freeze.pages.join());
      const listed = isRepeated ? [] : await this.courses.committedOf(record, freeze);
      const others = (listed ?? []).filter((id) => !own.has(id) && !committed.has(id));
      const supplied = others.length === 0 ? others : [...(await this.fetcher.fetchCopies(record, others)).keys()];
      if (listed === null || supplied.length < others.length) continue;
      counted.push(freeze);
      for (const id of listed) committed.add(id);
    }
    const present = new Set<number>([...counted.map(({ index }) => index), ...absent]);
    const isWaiting = present.size < current.guardians.length && this.clock.now() - calledAt < FREEZE_WAIT_MS;
    if (isWaiting || !size.hasApprovalQuorum(counted.map(({ index }) => index))) return null;
    return { committed, freezeIds: counted.map(({ id }) => id) };
  }

  /** @returns Whether a selection was signed. */
  async #select(record: ReshareRecord, batch: BatchRecord): Promise<boolean> {
    const { id: reshareId, membership } = record;
    const selection = batch.dealt.select();
    if (selection === null || !membership.size.hasRecoverQuorum(selection.dealers)) return false;
    // A guardian that timed out in one batch is not waited for in another.
    const { missing } = shortfallOf(record);
    const isWaiting = selection.away.some((index) => !missing.includes(index));
    if (isWaiting && this.clock.now() < batchDueAt(record, batch)) return false;
    const dealingIds = [...batch.dealings.values()]
      .filter(({ dealer }) => selection.dealers.includes(dealer))
      .map(({ id }) => id);
    return this.signer.sign('reshare-selection', { reshareId, batchId: batch.id, dealingIds });
  }

  async #announce(record: ReshareRecord, slices: readonly StatementId[][]): Promise<void> {
    const last = Math.max(0, ...[...record.batches.values()].map(({ number }) => number));
    for (const [at, manifestIds] of slices.entries())
      await this.signer.sign('reshare-batch', { reshareId: record.id, number: last + 1 + at, manifestIds });
  }
}

function slicesOf({ proposal }: ReshareRecord, groups: readonly StatementId[][], backups: number): StatementId[][] {
  const wanted = Math.max(SMALL_BATCH, Math.ceil(backups / PLANNED_BATCHES));
  const size = Math.min(wanted, MAX_BATCH_BACKUPS, Math.floor(BATCH_POINTS / proposal.successor.size.recoverThreshold));
  return groups.flatMap((group) =>
    Array.from({ length: Math.ceil(group.length / size) }, (_, at) => group.slice(at * size, (at + 1) * size)),
  );
}

/** Groups the committed backups that need a batch, so that the same guardians can deal all backups of a group. */
function groupsOf(
  record: ReshareRecord,
  { retry }: DealingProgress,
  committed: ReadonlySet<StatementId>,
): StatementId[][] {
  const announced = new Set<StatementId>();
  for (const { manifestIds } of record.batches.values()) for (const id of manifestIds) announced.add(id);
  const groups = new Map<string, StatementId[]>();
  const put = (key: string, id: StatementId): void => {
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(id);
  };
  for (const { manifestId, lacking, silent } of retry)
    if (committed.has(manifestId)) put([...lacking, ...silent].join(' '), manifestId);
  for (const id of committed) if (!announced.has(id)) put('', id);
  return [...groups.values()];
}
