/** Tracks which batches of a reshare can still be dealt, and what happens to the backups of failed ones. */
import { parseGuardianIndex, type GuardianIndex } from '../membership/federation-size.js';
import type { StatementId } from '../statements/fields.js';
import type { BatchRecord } from './batch-record.js';
import type { ReshareRecord } from './record.js';

/** Time that a batch waits for all guardians, in milliseconds. */
const BATCH_MS = 10 * 60_000;
/** The same during the freeze, which guardians abort after ten minutes. */
const LAST_BATCH_MS = 3 * 60_000;

/** The members of a {@link ReshareRecord} that {@link dealingProgress} reads. */
export type DealingFacts = Pick<ReshareRecord, 'batches' | 'membership' | 'proposal' | 'standing' | 'call'>;

/** A backup of a failed batch, with the old guardians that cannot deal it. */
export interface UndealtBackup {
  readonly manifestId: StatementId;
  /** They reported that their share is missing or damaged. Ascending. */
  readonly lacking: readonly GuardianIndex[];
  /** They did not respond, and are no longer waited for. Ascending. */
  readonly silent: readonly GuardianIndex[];
}

export interface DealingProgress {
  /** Batches without a selection that can still get one. */
  readonly open: readonly BatchRecord[];
  /** Batches that must not be selected. */
  readonly failed: readonly BatchRecord[];
  /** Backups of failed batches that t guardians may still deal, and that need a new batch. */
  readonly retry: readonly UndealtBackup[];
  /** Backups that fewer than t guardians can deal. */
  readonly leftBehind: readonly UndealtBackup[];
  /** Old guardians that no batch waits for. */
  readonly absent: readonly GuardianIndex[];
}

/** A batch's deadline, in milliseconds since 1970 by this node's clock. */
export const batchDueAt = ({ call }: Pick<DealingFacts, 'call'>, { seenAt }: BatchRecord): number =>
  seenAt + (call === null || seenAt < call.seenAt ? BATCH_MS : LAST_BATCH_MS);

/** Classifies batches without a selection, for the coordinator and for display. `now` is in Unix milliseconds. */
export function dealingProgress(record: DealingFacts, now: number): DealingProgress {
  const { size, current } = record.membership;
  const dealers = current.guardians.map(({ index }) => parseGuardianIndex(index));
  const batches = [...record.batches.values()];
  const absent = dealers.filter((index) => isAbsent(record, batches, index, now));
  const open: BatchRecord[] = [];
  const failed = new Map<BatchRecord, readonly GuardianIndex[]>();
  for (const batch of batches.filter(({ selected }) => selected === null)) {
    const responded = dealers.filter((index) => batch.hasHeardOf(index));
    // With fewer than q responses this node itself may be cut off. Waiting costs nothing, because the freeze needs q guardians too.
    const isConnected = size.hasApprovalQuorum(responded);
    const isOverdue = isConnected && now >= batchDueAt(record, batch);
    const silent = (isOverdue ? dealers : isConnected ? absent : []).filter((index) => !responded.includes(index));
    const hasFailed =
      dealers.length - batch.lacking.size - silent.length < size.recoverThreshold ||
      (isOverdue && batch.dealt.select() === null) ||
      isReplaced(batch, batches);
    if (hasFailed) failed.set(batch, silent);
    else open.push(batch);
  }
  const undealt = undealtOf(batches, failed, dealers);
  const isDealable = ({ lacking, silent }: UndealtBackup): boolean =>
    dealers.length - lacking.length - silent.length >= size.recoverThreshold;
  const leftBehind = undealt.filter((each) => !isDealable(each));
  return { open, failed: [...failed.keys()], retry: undealt.filter(isDealable), leftBehind, absent };
}

/** The silent guardians of a backup who stay in office. They are expected back, with their shares. */
export const awaitedFor = ({ proposal }: Pick<DealingFacts, 'proposal'>, { silent }: UndealtBackup): GuardianIndex[] =>
  silent.filter((index) => proposal.successor.guardians.some((guardian) => guardian.index === index));

/**
 * Whether a backup is lost whatever the staying guardians do. No other may be left behind, even with consent (promise 6).
 * Otherwise a guardian who is away for a weekend, and another who says that it lacks its share, would end a backup. So would a
 * coordinator who lists one without ever announcing it.
 */
export function isBeyondSaving(record: Pick<DealingFacts, 'membership' | 'proposal'>, backup: UndealtBackup): boolean {
  const { guardians, recoverThreshold } = record.membership.size;
  const gone = backup.lacking.length + backup.silent.length - awaitedFor(record, backup).length;
  return guardians - gone < recoverThreshold;
}

/** A guardian that has responded to no batch is absent if it was declared lost, or once any batch has timed out. */
function isAbsent(record: DealingFacts, batches: readonly BatchRecord[], index: GuardianIndex, now: number): boolean {
  if (batches.some((batch) => batch.hasHeardOf(index))) return false;
  const { body, successor } = record.proposal;
  const isLeaving = !successor.guardians.some((guardian) => guardian.index === index);
  // One that has agreed is running, whatever the proposal says.
  if (body.reason === 'loss' && isLeaving && !record.standing.agreeing.includes(index)) return true;
  return batches.some((batch) => now >= batchDueAt(record, batch));
}

/** A late dealing must not revive a batch whose backups were announced again: the course would carry them twice. */
function isReplaced(batch: BatchRecord, batches: readonly BatchRecord[]): boolean {
  const ids = new Set(batch.manifestIds);
  return batches.some(({ number, manifestIds }) => number > batch.number && manifestIds.some((id) => ids.has(id)));
}

/** @param failed - with the guardians that are silent on each */
function undealtOf(
  batches: readonly BatchRecord[],
  failed: ReadonlyMap<BatchRecord, readonly GuardianIndex[]>,
  dealers: readonly GuardianIndex[],
): UndealtBackup[] {
  if (failed.size === 0) return [];
  const tried = new Map<StatementId, readonly BatchRecord[]>();
  for (const batch of failed.keys())
    for (const id of batch.manifestIds) tried.set(id, [...(tried.get(id) ?? []), batch]);
  for (const batch of batches) if (!failed.has(batch)) for (const id of batch.manifestIds) tried.delete(id);
  return [...tried].map(([manifestId, among]) => {
    const lacking = dealers.filter((index) => among.some((batch) => batch.lacking.get(index)?.has(manifestId)));
    const silent = dealers.filter((index) => among.some((batch) => failed.get(batch)?.includes(index)));
    return { manifestId, lacking, silent: silent.filter((index) => !lacking.includes(index)) };
  });
}
