import { claimStatus, sendEvidence, type ClaimStatusReport, type ClientContext } from '@wardkeep/client/internal';
import { LIMITS } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { chooseSpelling } from '../claims/spellings.js';

const MIN_POLL_MS = 500;
const MAX_POLL_MS = 30_000;
/** The device's clock may be ahead by the tolerated skew, and the guardians' clocks differ slightly. */
const GRACE_MS = LIMITS.clockSkewSeconds * 1000 + 10_000;

/** Delay before uploading again to a guardian that did not accept a document. */
const RESEND_MS = 60_000;

/** Fetches the claim status, and uploads any requested documents. */
export async function statusAndSend(context: ClientContext, claimId: string | undefined): Promise<ClaimStatusReport> {
  const report = await claimStatus(context, claimId ?? (await chooseSpelling(context)));
  if (!report.evidence.canSend) return report;
  return { ...report, evidence: await sendEvidence(context, report.claimId) };
}

/**
 * Polls until a backup can be recovered or there is nothing left to wait for.
 *
 * @param claimId - the newest claim if omitted
 * @throws CliError INTERRUPTED
 */
export async function waitForRelease(context: ClientContext, claimId: string | undefined): Promise<ClaimStatusReport> {
  let sentAt = -Infinity;
  for (;;) {
    const isDue = context.clock.now() - sentAt >= RESEND_MS;
    const report = await (isDue ? statusAndSend : claimStatus)(context, claimId ?? (await chooseSpelling(context)));
    if (isDue && report.evidence.canSend) sentAt = context.clock.now();
    const isEmpty = claimId === undefined && report.outlook === 'not-found';
    const hasOtherSpelling = isEmpty && ((await chooseSpelling(context)) ?? report.claimId) !== report.claimId;
    const pause = hasOtherSpelling ? MIN_POLL_MS : pauseBefore(report, context.clock.now());
    if (pause === null) return report;
    await context.clock.sleep(pause, context.signal);
    if (context.signal?.aborted === true) throw new CliError('INTERRUPTED', 'interrupted');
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

/** Milliseconds until the next poll, or null to stop. */
export function pauseBefore(report: ClaimStatusReport, now: number): number | null {
  if (report.outlook !== 'waiting' && report.outlook !== 'unknown') return null;
  const forHeirs = (report.heirs ?? []).map(({ at }) => at);
  const ends = [
    report.delayEndsAt,
    report.dispute?.endsAt,
    ...report.backups.map(({ releasableAt }) => releasableAt),
    ...forHeirs,
  ];
  const last = Math.max(...ends.map((end) => end ?? 0));
  if (last === 0) return MAX_POLL_MS / 10;
  // Every wait is over, so only people can move the claim on.
  if (now > last + GRACE_MS) return null;
  return Math.min(MAX_POLL_MS, Math.max(MIN_POLL_MS, last - now));
}
