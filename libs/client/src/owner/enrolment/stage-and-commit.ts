/** Takes a stored enrolment through staging and commit. */
import { parseEnvelopeOf, type BackupId, type SealedConfig, type StatementId } from '@wardkeep/protocol/internal';
import {
  collect,
  withProgress,
  guardiansOf,
  InputError,
  MovedError,
  RefusedError,
  summarizeOutcomes,
  quorumError,
  TooFewGuardiansError,
  type ClientContext,
  type Collected,
  type StoredEnrolment,
  type GuardianOutcome,
  type JoinedFederation,
} from '../../internal/index.js';
import { stage } from './stage.js';
import { saveBackup, saveCommit, saveWaiting } from './stored-enrolment.js';

/** Result of an enrolment or rotation. */
export interface EnrolmentResult {
  readonly backupId: BackupId;
  readonly backupVersion: number;
  readonly manifestId: StatementId;
  /** Guardians that signed a receipt for their parts. */
  readonly holders: readonly number[];
  /** Guardians without a receipt. The holders deliver their parcels later. */
  readonly missing: readonly number[];
  /** True if the backup is under-replicated. Run `checkUp` later to see whether it has healed. */
  readonly isUnderHeld: boolean;
  /** The outcome of each guardian that was asked in this run. */
  readonly staged: readonly GuardianOutcome[];
  readonly committed: readonly GuardianOutcome[];
}

/** Controls how many receipts an enrolment waits for. */
export interface ReceiptOptions {
  /** Receipts required to commit. Defaults to all guardians. The minimum, `fewest`, is `FederationSize.minReceipts`. */
  readonly minReceipts?: number | 'fewest' | undefined;
}

/** Milliseconds to wait for the other holders once q have committed. */
const GRACE_MS = 3000;

/** @throws InputError INPUT_INVALID if `minReceipts` is out of range */
export function receiptsNeeded({ config }: JoinedFederation, { minReceipts }: ReceiptOptions): number {
  const { size } = config;
  const need = minReceipts === 'fewest' ? size.minReceipts : (minReceipts ?? size.guardians);
  if (!Number.isInteger(need) || need < size.minReceipts || need > size.guardians) {
    const bounds = `${String(size.minReceipts)} to ${String(size.guardians)}`;
    throw new InputError('INPUT_INVALID', `minReceipts must be ${bounds}, got ${String(need)}`);
  }
  return need;
}

/** Clamps `minReceipts` to a config whose size may have changed since the request. */
export function clampReceipts({ config }: JoinedFederation, { minReceipts }: ReceiptOptions): ReceiptOptions {
  const { size } = config;
  if (typeof minReceipts !== 'number') return { minReceipts };
  return { minReceipts: Math.min(size.guardians, Math.max(size.minReceipts, minReceipts)) };
}

/**
 * Stages with every guardian that has no receipt yet, then commits. Every step is idempotent and its progress is
 * stored.
 *
 * @param federation - the config that the version was sealed for
 * @throws TooFewGuardiansError with too few receipts or commits; the enrolment stays stored
 * @throws InputError INPUT_INVALID
 */
export async function stageAndCommit(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
  options: ReceiptOptions,
): Promise<EnrolmentResult> {
  const { guardians } = federation.config;
  const need = receiptsNeeded(federation, options);
  const noteWaiting = async (error: unknown): Promise<never> => {
    // A guardian that is an epoch behind returns like one that is offline.
    if (
      error instanceof TooFewGuardiansError &&
      error.outcomes.some(({ kind }) => kind === 'unreachable' || kind === 'moved')
    )
      await saveWaiting(context, stored);
    throw error;
  };
  const staging = await withProgress(context, 'stage', () => stage(context, federation, stored, need)).catch(
    noteWaiting,
  );
  const entry = await saveCommit(context, federation, stored, staging);
  const committing = await withProgress(context, 'commit', () => commit(context, federation, entry)).catch(noteWaiting);
  await saveBackup(context, entry);
  const holders = entry.receipts.map(({ index }) => index);
  const missing = guardians.map(({ index }) => index).filter((index) => !holders.includes(index));
  return {
    backupId: entry.backupId,
    backupVersion: entry.backupVersion,
    manifestId: staging.version.manifestId,
    holders,
    missing,
    isUnderHeld: missing.length > 0,
    staged: summarizeOutcomes(staging.outcomes),
    committed: summarizeOutcomes(committing.outcomes),
  };
}

export function isSealedFor({ epochPart }: Pick<StoredEnrolment, 'epochPart'>, config: SealedConfig): boolean {
  return parseEnvelopeOf(epochPart, 'epoch-part').body.configId === config.id;
}

async function commit(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
): Promise<Collected<unknown>> {
  const holders = new Set(stored.receipts.map(({ index }) => index));
  const absentParcels = stored.parcels.filter(({ index }) => !holders.has(index));
  const body = { commit: stored.commit ?? '', absentParcels };
  // Other holders get the commit by replication; a reshare keeps what q guardians know (docs/protocol/reshare.md).
  const need = federation.config.size.approvalThreshold;
  const committed = await collect(
    context,
    guardiansOf(federation, holders),
    async (guardian, callOptions) => {
      try {
        return await guardian.commit(body, callOptions);
      } catch (error) {
        throw isDiscardedByReshare(error) ? new MovedError(guardian.index, error.code, { cause: error }) : error;
      }
    },
    { step: 'commit', need, graceMs: GRACE_MS },
  );
  if (!committed.enough) throw quorumError('commit', need, committed.outcomes);
  return committed;
}

/** If a guardian signed a receipt but no longer knows the version, a reshare has discarded it as uncommitted. */
function isDiscardedByReshare(error: unknown): error is RefusedError {
  return error instanceof RefusedError && error.code === 'BACKUP_NOT_FOUND';
}
