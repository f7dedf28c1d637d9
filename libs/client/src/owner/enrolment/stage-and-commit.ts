/** Takes a stored enrolment through staging and commit. */
import { parseEnvelopeOf, type BackupId, type SealedConfig, type StatementId } from '@wardkeep/protocol/internal';
import {
  withProgress,
  InputError,
  summarizeOutcomes,
  TooFewGuardiansError,
  type ClientContext,
  type StoredEnrolment,
  type GuardianOutcome,
  type JoinedFederation,
  type Outcome,
} from '../../core/index.js';
import { commit } from './commit.js';
import { stage } from './stage.js';
import { isKeyReported, mayLackTakeOver } from './refused-key.js';
import { discardPending, saveBackup, saveCommit, saveWaiting, stopWaiting } from './stored-enrolment.js';
import { lacksSpare } from './spare.js';

/** Result of an enrolment or rotation. */
export interface EnrolmentResult {
  readonly backupId: BackupId;
  readonly backupVersion: number;
  readonly manifestId: StatementId;
  /** Guardians that signed a receipt for their parts, and are not known to have lost them. */
  readonly holders: readonly number[];
  /** The other guardians. The holders deliver or repair their parts later. */
  readonly missing: readonly number[];
  /** True if the backup is under-replicated. Run `checkUp` later to see whether it has healed. */
  readonly isUnderHeld: boolean;
  /** Set until a check-up finds the spare of a backup that was made `withoutSpare`. The owner must keep her own copy. */
  readonly hasNoSpare?: true;
  /** The outcome of each guardian that was asked in this run. */
  readonly staged: readonly GuardianOutcome[];
  readonly committed: readonly GuardianOutcome[];
}

/** Controls how many receipts an enrolment waits for. */
export interface ReceiptOptions {
  /** Receipts required to commit. Defaults to all guardians. The minimum, `fewest`, is `FederationSize.minReceipts`. */
  readonly minReceipts?: number | 'fewest' | undefined;
  /**
   * The owner agrees to finish a new backup with only q guardians, and to keep her own copy while it `hasNoSpare`. It
   * has no effect on a renewal, or if `minReceipts` is a number.
   */
  readonly withoutSpare?: boolean | undefined;
}

/** @throws InputError INPUT_INVALID if `minReceipts` is out of range */
export function receiptsNeeded({ config }: JoinedFederation, { minReceipts }: ReceiptOptions): number {
  const { size } = config;
  const need = minReceipts === 'fewest' ? size.minReceipts : (minReceipts ?? size.guardians);
  if (!Number.isInteger(need) || need < size.minReceipts || need > size.guardians) {
    const bounds = [...new Set([size.minReceipts, size.guardians])].join(' to ');
    throw new InputError('INPUT_INVALID', `minReceipts must be ${bounds} in this federation, got ${String(need)}`);
  }
  return need;
}

/** Clamps `minReceipts` to a config whose size may have changed since the request. */
export function clampReceipts(
  { config }: JoinedFederation,
  { minReceipts, withoutSpare }: ReceiptOptions,
): ReceiptOptions {
  const { size } = config;
  if (typeof minReceipts !== 'number') return { minReceipts, withoutSpare };
  return { minReceipts: Math.min(size.guardians, Math.max(size.minReceipts, minReceipts)) };
}

/**
 * Stages with every guardian that has no receipt yet, then commits. Every step is idempotent and its progress is
 * stored.
 *
 * @param federation - the config that the version was sealed for
 * @throws TooFewGuardiansError with too few receipts or commits; the enrolment stays stored
 * @throws RefusedError OWNER_KEY_OVERRIDDEN or INVITE_USED_UP, which end the enrolment; InputError INPUT_INVALID
 */
export async function stageAndCommit(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
  options: ReceiptOptions & {
    readonly isUnattended?: boolean | undefined;
    readonly isBrief?: boolean | undefined;
    readonly beforeCommit?: (() => Promise<void>) | undefined;
  },
): Promise<EnrolmentResult> {
  const { guardians, size } = federation.config;
  const mayLackSpare =
    options.withoutSpare === true && typeof options.minReceipts !== 'number' && stored.backupVersion === 1;
  const need = mayLackSpare ? size.receiptsFor(1) : receiptsNeeded(federation, options);
  // An owner who is not watching believes that the version will be saved, so it stays until she has seen the refusal.
  const end = () => (options.isUnattended === true ? stopWaiting(context, stored) : discardPending(context, stored));
  const fail = async (error: unknown): Promise<never> => {
    if (!isKeyReported(error)) return failWaiting(context, stored, error);
    await end();
    throw error;
  };
  const how = { need, isBrief: options.isBrief, onTurnedAway: end };
  const staging = await withProgress(context, 'stage', () => stage(context, federation, stored, how)).catch(fail);
  await options.beforeCommit?.().catch(fail);
  const entry = await saveCommit(context, federation, stored, staging, options.isUnattended);
  const committing = await withProgress(context, 'commit', () => commit(context, federation, entry)).catch(fail);
  const receipts = entry.receipts.filter(({ index }) => !committing.lost.includes(index));
  await saveBackup(context, { ...entry, receipts });
  const holders = receipts.map(({ index }) => index);
  const missing = guardians.map(({ index }) => index).filter((index) => !holders.includes(index));
  return {
    backupId: entry.backupId,
    backupVersion: entry.backupVersion,
    manifestId: staging.version.manifestId,
    holders,
    missing,
    isUnderHeld: missing.length > 0,
    ...(lacksSpare({ ...entry, receipts }, federation.membership) && { hasNoSpare: true }),
    staged: summarizeOutcomes(staging.outcomes),
    committed: summarizeOutcomes(committing.outcomes),
  };
}

/** A guardian that is slow, or an epoch or a take-over behind, returns like one that is offline. */
const isAbsent = (outcome: Outcome<unknown>): boolean =>
  ['unreachable', 'skipped', 'moved'].includes(outcome.kind) || mayLackTakeOver(outcome);

/** Rethrows an error. If absent guardians caused it, first marks the enrolment so that a check-up finishes it. */
export async function failWaiting(context: ClientContext, stored: StoredEnrolment, error: unknown): Promise<never> {
  if (error instanceof TooFewGuardiansError && error.outcomes.some(isAbsent)) await saveWaiting(context, stored);
  throw error;
}

export function isSealedFor({ epochPart }: Pick<StoredEnrolment, 'epochPart'>, config: SealedConfig): boolean {
  return parseEnvelopeOf(epochPart, 'epoch-part').body.configId === config.id;
}
