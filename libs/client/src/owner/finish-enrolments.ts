/** Finishes, without asking the owner again, the enrolments that waited for a guardian (docs/adr/devices.md). */
import { LIMITS, parseEnvelopeOf, type BackupId } from '@wardkeep/protocol/internal';
import {
  ClientError,
  collect,
  isPassingCode,
  openFederation,
  readState,
  TooFewGuardiansError,
  type ClientContext,
  type DeviceState,
  type StoredEnrolment,
} from '../core/index.js';
import { beginOperation, waitingForAll } from '../core/spare-time.js';
import { findObstacle, type RenewalObstacle } from './enrolment/stored-enrolment.js';
import { resumeEnrolment } from './resume-enrolment.js';

const DAY_MS = 86_400_000;
/** Four weeks, which leaves two days before guardians discard the staged parts. */
const MAX_AGE_MS = LIMITS.receiptedStagingSeconds * 1000 - 2 * DAY_MS;

/** Whether guardians still have what was staged. The manifest has their time, which fits if a wrong clock was corrected since. */
export const isRecent = ({ startedAt, manifest }: StoredEnrolment, now: number): boolean =>
  [startedAt, parseEnvelopeOf(manifest, 'manifest').body.issuedAt].some(
    (at) => now > at - DAY_MS && now < at + MAX_AGE_MS,
  );

/** Result of {@link finishEnrolments} for one pending enrolment. */
export interface EnrolmentAttempt {
  readonly backupId: BackupId;
  readonly label: string;
  /** `needs-owner` means that only `resumeEnrolment` or `dropEnrolment` ends it. */
  readonly status: 'finished' | 'waiting' | 'needs-owner';
  /** The error's code, if it was tried and failed. */
  readonly code: string | null;
  /** Set if that is why it needs the owner. */
  readonly obstacle?: RenewalObstacle;
}

/** A commit is a sign of life and undoes a deletion, so it is signed unasked only while it is plainly still wanted. */
export function finishesByItself(pending: StoredEnrolment, state: DeviceState, now: number): boolean {
  return pending.isWaiting === true && isRecent(pending, now) && findObstacle(state, pending) === null;
}

/**
 * An unasked attempt comes before a check-up, and must not hold up the news of a claim until a guardian has timed out.
 *
 * @throws TooFewGuardiansError if a guardian whose receipt is missing is slower than the others
 */
export async function requirePrompt(context: ClientContext, pending: StoredEnrolment): Promise<void> {
  const { backups } = await readState(context);
  if (pending.commit !== null || backups.length === 0 || context.patience.spareMs === Infinity) return;
  const { guardians, config } = await openFederation(context, pending.federationId);
  const { ok, outcomes } = await collect(
    { ...context, onProgress: undefined },
    guardians,
    (guardian, options) => guardian.federation(options),
    { step: 'stage', need: config.size.approvalThreshold, hearsOthers: true, retries: 0 },
  );
  if (outcomes.some(({ index, kind }) => kind === 'skipped' && pending.receipts.every((each) => each.index !== index)))
    throw new TooFewGuardiansError('stage', guardians.length, ok.length, outcomes);
}

/**
 * Resumes each enrolment or renewal of the last four weeks that failed because a guardian was unreachable or behind. It
 * needs all guardians, and leaves alone those that were cancelled or whose backup is deleted or taken over, on whichever device.
 * Call it when the app starts, after the check-up: it waits up to 45 seconds for a guardian who hangs.
 *
 * @example
 * ```ts
 * for (const { label, status } of await finishEnrolments(context)) console.log(label, status);
 * ```
 * @returns one entry for each enrolment that was pending
 */
export function finishEnrolments(context: ClientContext): Promise<readonly EnrolmentAttempt[]> {
  return finishPromptEnrolments(waitingForAll(context));
}

/** As {@link finishEnrolments}, before a check-up. An enrolment that needs a slow guardian stays `waiting`. */
export async function finishPromptEnrolments(context: ClientContext): Promise<readonly EnrolmentAttempt[]> {
  context = await beginOperation(context);
  const state = await readState(context);
  const attempts: EnrolmentAttempt[] = [];
  for (const pending of state.enrolments) {
    const { backupId, label } = pending;
    const isDue = finishesByItself(pending, state, context.clock.now());
    const obstacle = findObstacle(state, pending);
    try {
      if (isDue) await requirePrompt(context, pending);
      if (isDue) await resumeEnrolment(context, backupId, { isUnattended: true });
      attempts.push({
        backupId,
        label,
        status: isDue ? 'finished' : 'needs-owner',
        code: null,
        ...(obstacle && { obstacle }),
      });
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      const { code } = error as ClientError;
      const mayPass = isPassingCode(code) || code === 'UPDATE_PUT_OFF';
      attempts.push({ backupId, label, status: mayPass ? 'waiting' : 'needs-owner', code });
    }
  }
  return attempts;
}
