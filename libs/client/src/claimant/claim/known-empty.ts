/** Tells when a recovery claim has found no backup, so that waiting does not help. */
import type { ClaimStatusReport } from '../claim-status.js';

/** Allowance for clock skew: right after the delay, a guardian may not list its backups yet. */
const SETTLING_MS = 10_000;

/** Guardians list their backups only after the federation's delay, so an empty list means nothing before then. */
export function isKnownEmpty(
  { backups, delayEndsAt, guardians }: ClaimStatusReport,
  now: number,
  quorum: number,
): boolean {
  if (backups.length > 0 || delayEndsAt === null || now < delayEndsAt + SETTLING_MS) return false;
  return guardians.filter(({ outcome }) => outcome === 'ok').length >= quorum;
}
