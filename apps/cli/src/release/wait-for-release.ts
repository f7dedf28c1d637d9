import {
  asNewOperation,
  claimStatus,
  CLOCK_GRACE_MS,
  findWatch,
  sendEvidence,
  waitForClaimNews,
  type ClaimStatusReport,
  type ClientContext,
} from '@wardkeep/client/internal';
import { CliError } from '../command/cli-error.js';
import { chooseSpelling, listSpellings } from '../claims/spellings.js';

/** Pause before turning to another spelling. */
const SWITCH_MS = 500;

/** Delay before uploading again to a guardian that did not accept a document. */
const RESEND_MS = 60_000;

/** Fetches the claim status, and uploads any requested documents. */
export async function statusAndSend(context: ClientContext, claimId: string | undefined): Promise<ClaimStatusReport> {
  const report = await claimStatus(context, claimId ?? (await chooseSpelling(context)));
  if (!report.evidence.canSend) return report;
  return { ...report, evidence: await sendEvidence(context, report.claimId) };
}

/**
 * Waits until a backup can be recovered or there is nothing left to wait for.
 *
 * @param claimId - the newest claim if omitted
 * @throws CliError INTERRUPTED
 */
export async function waitForRelease(context: ClientContext, claimId: string | undefined): Promise<ClaimStatusReport> {
  let sentAt = -Infinity;
  for (;;) {
    context = asNewOperation(context);
    const isDue = context.clock.now() - sentAt >= RESEND_MS;
    const report = await (isDue ? statusAndSend : claimStatus)(context, claimId ?? (await chooseSpelling(context)));
    if (isDue && report.evidence.canSend) sentAt = context.clock.now();
    const isEmpty = claimId === undefined && report.outlook === 'not-found';
    const hasOtherSpelling = isEmpty && ((await chooseSpelling(context)) ?? report.claimId) !== report.claimId;
    if (!hasOtherSpelling && !isWorthWaiting(report, context.clock.now())) return report;
    const spellings = claimId === undefined ? await listSpellings(context) : [];
    const others = spellings.map((each) => each.claimId).filter((id) => findWatch(context, id) !== undefined);
    if (hasOtherSpelling) await context.clock.sleep(SWITCH_MS, context.signal);
    else await waitForAny(context, new Set([report.claimId, ...others]));
    if (context.signal?.aborted === true) throw new CliError('INTERRUPTED', 'interrupted');
  }
}

/** Resolves at the first news of any of these claims, or at an interruption. */
async function waitForAny(context: ClientContext, claimIds: ReadonlySet<string>): Promise<void> {
  const over = new AbortController();
  const signal = AbortSignal.any(context.signal === undefined ? [over.signal] : [over.signal, context.signal]);
  try {
    await Promise.race([...claimIds].map((id) => waitForClaimNews({ ...context, signal }, id)));
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    over.abort();
  }
}

const FAILURES = {
  waiting: ['NOT_READY', 'every wait is over, but the claim still needs something from guardians or heirs'],
  unmatched: ['NOT_READY', 'backups exist under this name, but guardians have yet to match one to this claim'],
  unknown: ['STATUS_UNKNOWN', 'too few guardians could say whether the backup opens'],
  locked: ['NO_GUESSES_LEFT', 'the guesses at the backup are used up'],
  stopped: ['NOTHING_OPENS', 'the claim is stopped, and opens nothing'],
  lost: ['NOTHING_OPENS', 'too few guardians hold the backup intact'],
  'not-found': ['NOTHING_OPENS', 'guardians have no backup under the claimed identity'],
} as const;

/** Why a wait has ended with nothing to open; null if it has succeeded. */
export function findWaitError({ outlook }: ClaimStatusReport): CliError | null {
  if (outlook === 'ready' || outlook === 'finished') return null;
  const [code, message] = FAILURES[outlook];
  return new CliError(code, message);
}

export function isWorthWaiting(report: ClaimStatusReport, now: number): boolean {
  if (report.outlook !== 'waiting' && report.outlook !== 'unknown') return false;
  const forHeirs = (report.heirs ?? []).map(({ at }) => at);
  const ends = [
    report.delayEndsAt,
    report.dispute?.endsAt,
    ...report.backups.map(({ releasableAt }) => releasableAt),
    ...forHeirs,
  ];
  const last = Math.max(...ends.map((end) => end ?? 0));
  // Once every wait is over, only people can move the claim on.
  return last === 0 || now < last + CLOCK_GRACE_MS;
}
