/** Applies the rules of recovery to one version of an owner's item. Times are milliseconds since 1970. */
import { addSeconds } from '../times.js';
import { policyInForce } from './conditions/policy-in-force.js';
import { defaultsSince } from './owner/federation-history.js';
import type { ClaimRecord } from './owner/records.js';
import { backupState, type BackupState } from './status/backup-state.js';
import { recoveryDeadline } from './status/claim-state.js';
import type { Target, Viewpoint } from './target.js';

/** A recovery waits for the strictest approvals and delay since it opened, and stops at a veto (promises 1 to 3). */
export function recoveryVersionState(
  { item, version, released, waitsFrom }: Target,
  { claimId, ballots, openedAt, vetoes }: ClaimRecord,
  { membership, now }: Viewpoint,
): { readonly state: BackupState; readonly terms: null } {
  const defaults = defaultsSince(membership, openedAt);
  const terms = policyInForce(version.policies, defaults, openedAt);
  const facts = { claimId, ballots, terms, vetoed: item.filterEffective(vetoes).length > 0, released, now };
  const original = backupState(facts);
  const isRestarted = waitsFrom !== null && canRestartWait(original, waitsFrom, defaults.policies.recoveryDelaySeconds);
  return { state: isRestarted ? backupState({ ...facts, waitsFrom }) : original, terms: null };
}

/**
 * A new item or a fresh start restarts a wait only if the original wait had not expired by then. Otherwise each new backup
 * would keep old approvals valid (promise 1), so the claimant needs a new claim.
 */
function canRestartWait({ waitingSince, releasableAt }: BackupState, at: number, defaultDelaySeconds: number): boolean {
  if (releasableAt === null) return false;
  return at <= recoveryDeadline({ delayEndsAt: addSeconds(waitingSince, defaultDelaySeconds) }, releasableAt);
}
