import { Injectable } from '@nestjs/common';
import {
  BATCH_BACKUPS,
  type BatchRecord,
  type FreezeRecord,
  type GuardianIndex,
  type ReshareRecord,
  type SealedConfig,
  shortfallOf,
  type StatementId,
} from '@wardkeep/protocol';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/database.js';
import { BackupRepository } from '../enrolment/backup.repository.js';
import { BackupFetcher } from './backup-fetcher.js';
import { Carried } from './carried.js';
import { OwnWords } from './own-words.js';
import { PartsProgress } from './parts-progress.js';
import { Questions } from './questions.js';

/** Batches that may be on their way at once: what is dealt and not selected yet lies on every disk. */
const MOST_OPEN = 4;
/** How long a batch waits for all guardians, milliseconds. */
const BATCH_MS = 10 * 60_000;
/** The same once all have stopped: nobody can enrol or recover meanwhile, and after ten minutes they would give up. */
const LAST_BATCH_MS = 3 * 60_000;
/** How long guardians get to stop beyond the q that have to, milliseconds. */
const STOP_MS = 15_000;
/** How long one look at all backups does, milliseconds: what is enrolled meanwhile is dealt later, at the latest after the call to stop. */
const LIST_MS = 10_000;
/** Points of a backup's commitments that fit into a batch, so that a dealing fits into an answer of a peer. */
const BATCH_POINTS = 12_000;

/** What is still to be dealt. */
interface Undealt {
  /** Each to be dealt by itself: the same guardians lack all of it. */
  readonly groups: readonly (readonly StatementId[])[];
  /** Too few guardians have sound parts of them. */
  readonly leftBehind: readonly StatementId[];
}

/** Guardians that have stopped, and what they had committed. */
interface Stopped {
  readonly committed: ReadonlySet<StatementId>;
  readonly freezeIds: StatementId[];
}

/** Leads a reshare that this guardian has proposed, from the first batch to the course. */
@Injectable()
export class Conductor {
  #listed: { readonly for: StatementId; readonly at: number; readonly ids: ReadonlySet<StatementId> } | null = null;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly backups: BackupRepository,
    private readonly carried: Carried,
    private readonly fetcher: BackupFetcher,
    private readonly progress: PartsProgress,
    private readonly questions: Questions,
    private readonly words: OwnWords,
  ) {}

  /**
   * Takes the next steps: announces batches, selects dealings, calls to stop, and proposes a course.
   *
   * @returns Whether to look again soon: new guardians say nothing when they have made their parts.
   */
  async lead(record: ReshareRecord, agreed: SealedConfig): Promise<boolean> {
    const { id: reshareId, call } = record;
    for (const batch of record.batches.values()) await this.#select(record, batch);
    if (record.courses.size > 0) return false;
    const now = this.clock.now();
    const lost = [...record.batches.values()].filter((batch) => isLost(record, batch, now));
    const open = [...record.batches.values()].filter((batch) => batch.selected === null && !lost.includes(batch));
    if (open.length >= MOST_OPEN) return false;
    const own = await this.#ownCommitted(reshareId);
    const stopped = call === null ? { committed: own, freezeIds: [] } : await this.#stopped(record, call.seenAt, own);
    if (stopped === null) return false;
    const { groups, leftBehind } = undealtOf(record, lost, stopped.committed, now);
    if (groups.length > 0) await this.#announce(record, groups, MOST_OPEN - open.length);
    if (open.length > 0 || groups.length > 0) return false;
    if (call === null) {
      if (!(await this.questions.mayStop(record, agreed))) return false;
      if (!(await this.progress.isComplete(record))) return true;
      this.#listed = null;
      await this.words.say('reshare-freeze-call', { reshareId });
      return false;
    }
    const selectionIds = [...record.batches.values()].flatMap(({ selected }) => selected?.id ?? []);
    const { freezeIds } = stopped;
    await this.words.say('reshare-course', { reshareId, freezeIds, selectionIds, leftBehind: [...leftBehind] });
    return false;
  }

  async #ownCommitted(reshareId: StatementId): Promise<ReadonlySet<StatementId>> {
    const now = this.clock.now();
    if (this.#listed?.for !== reshareId || Math.abs(now - this.#listed.at) >= LIST_MS)
      this.#listed = { for: reshareId, at: now, ids: new Set(await this.backups.listCommittedIds(this.db)) };
    return this.#listed.ids;
  }

  /**
   * Left out is a freeze the list of which nobody gives, or with a backup that nobody can show: one guardian could otherwise keep all from
   * going on. What q guardians have committed is always in one of the others.
   *
   * @param own - What this guardian has committed.
   * @returns What those who stopped had committed; null until enough have, and the others had their time.
   */
  async #stopped(record: ReshareRecord, calledAt: number, own: ReadonlySet<StatementId>): Promise<Stopped | null> {
    const { size, current } = record.membership;
    const committed = new Set<StatementId>();
    const counted: FreezeRecord[] = [];
    for (const freeze of record.freezes.values()) {
      const listed = await this.carried.committedOf(record, freeze);
      const others = [...(listed ?? [])].filter((id) => !own.has(id) && !committed.has(id));
      const shown = others.length === 0 ? others : [...(await this.fetcher.known(record, others)).keys()];
      if (listed === null || shown.length < others.length) continue;
      counted.push(freeze);
      for (const id of listed) committed.add(id);
    }
    const isWaiting = counted.length < current.guardians.length && this.clock.now() - calledAt < STOP_MS;
    if (isWaiting || !size.hasApprovalQuorum(counted.map(({ index }) => index))) return null;
    return { committed, freezeIds: counted.map(({ id }) => id) };
  }

  async #select(record: ReshareRecord, batch: BatchRecord): Promise<void> {
    const { id: reshareId, membership } = record;
    const selection = batch.selected === null ? batch.dealt.select() : null;
    if (selection === null || !membership.size.hasRecoverQuorum(selection.dealers)) return;
    // Who had its time in one batch is waited for in no other.
    const { missing } = shortfallOf(record);
    const isWaiting = selection.away.some((index) => !missing.includes(index));
    if (isWaiting && this.clock.now() - batch.seenAt < patienceWith(record, batch)) return;
    const dealingIds = [...batch.dealings.values()]
      .filter(({ dealer }) => selection.dealers.includes(dealer))
      .map(({ id }) => id);
    await this.words.say('reshare-selection', { reshareId, batchId: batch.id, dealingIds });
  }

  async #announce(record: ReshareRecord, groups: readonly (readonly StatementId[])[], most: number): Promise<void> {
    const size = Math.min(BATCH_BACKUPS, Math.floor(BATCH_POINTS / record.proposal.successor.size.recoverThreshold));
    const last = Math.max(0, ...[...record.batches.values()].map(({ number }) => number));
    const slices = groups.flatMap((group) =>
      Array.from({ length: Math.ceil(group.length / size) }, (_, at) => group.slice(at * size, (at + 1) * size)),
    );
    for (const [at, manifestIds] of slices.slice(0, most).entries())
      await this.words.say('reshare-batch', { reshareId: record.id, number: last + 1 + at, manifestIds });
  }
}

const patienceWith = ({ call }: ReshareRecord, { seenAt }: BatchRecord): number =>
  call === null || seenAt < call.seenAt ? BATCH_MS : LAST_BATCH_MS;

/**
 * Whether guardians who have not answered a batch count as lacking its backups. With fewer than q answers the conductor itself may be cut
 * off, and it must not leave every backup behind for that. Waiting costs nothing, because the freeze needs q guardians too.
 */
function isOverdue(record: ReshareRecord, batch: BatchRecord, now: number): boolean {
  const { current, size } = record.membership;
  const answered = current.guardians
    .map(({ index }) => index as GuardianIndex)
    .filter((index) => batch.hasHeardOf(index));
  return now - batch.seenAt >= patienceWith(record, batch) && size.hasApprovalQuorum(answered);
}

/** Whether a batch will never have t dealings, or has had its time: its backups are dealt in others. */
function isLost(record: ReshareRecord, batch: BatchRecord, now: number): boolean {
  if (batch.selected !== null) return false;
  const { guardians, recoverThreshold } = record.membership.size;
  if (guardians - batch.lacking.size < recoverThreshold) return true;
  return isOverdue(record, batch, now) && batch.dealt.select() === null;
}

/** Backups that are in no batch that can be dealt, and those that t guardians cannot deal at all. */
function undealtOf(
  record: ReshareRecord,
  lost: readonly BatchRecord[],
  committed: ReadonlySet<StatementId>,
  now: number,
): Undealt {
  const { current, size } = record.membership;
  const taken = new Set(
    [...record.batches.values()].filter((batch) => !lost.includes(batch)).flatMap((batch) => batch.manifestIds),
  );
  const lackers = new Map<StatementId, Set<number>>();
  for (const batch of lost)
    for (const { index } of current.guardians) {
      // Who has said nothing in all that time has nothing to deal.
      const isSilent = !batch.hasHeardOf(index) && isOverdue(record, batch, now);
      const lacked = batch.lacking.get(index as GuardianIndex) ?? (isSilent ? batch.manifestIds : []);
      for (const id of lacked) lackers.set(id, (lackers.get(id) ?? new Set()).add(index));
    }
  const groups = new Map<string, StatementId[]>();
  const leftBehind: StatementId[] = [];
  for (const id of committed) {
    if (taken.has(id)) continue;
    const missing = [...(lackers.get(id) ?? [])];
    if (current.guardians.length - missing.length < size.recoverThreshold) leftBehind.push(id);
    else {
      const group = groups.get(missing.join(' ')) ?? [];
      groups.set(missing.join(' '), group);
      group.push(id);
    }
  }
  return { groups: [...groups.values()], leftBehind };
}
