import { claimStatus, sendEvidence, type ClaimStatusReport, type ClientContext } from '@wardkeep/client/internal';
import { LIMITS } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { isReleasable, isWaitingFutile } from '../claims/claim.view.js';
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
    const pause = pauseBefore(report, context.clock.now());
    if (pause === null) return report;
    await context.clock.sleep(pause, context.signal);
    if (context.signal?.aborted === true) throw new CliError('INTERRUPTED', 'interrupted');
  }
}

/** Milliseconds until the next poll, or null to stop. */
export function pauseBefore(report: ClaimStatusReport, now: number): number | null {
  if (isReleasable(report) || isWaitingFutile(report) || !['open', 'approved'].includes(report.status)) return null;
  const forHeirs = (report.heirs ?? []).map(({ at }) => at);
  const ends = [report.delayEndsAt, ...report.backups.map(({ releasableAt }) => releasableAt), ...forHeirs];
  const last = Math.max(...ends.map((end) => end ?? 0));
  if (last === 0) return MAX_POLL_MS / 10;
  // The claim is approved and every delay is over, so there is no backup under this identity.
  if (now > last + GRACE_MS) return null;
  return Math.min(MAX_POLL_MS, Math.max(MIN_POLL_MS, last - now));
}
