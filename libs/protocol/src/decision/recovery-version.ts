/** Applies the rules of recovery to one version of an owner's item. Times are milliseconds since 1970. */
import type { Membership } from '../membership/membership.js';
import { memoryOf } from '../membership/memory.js';
import { addSeconds, latest } from '../times.js';
import { policyInForce } from './conditions/policy-in-force.js';
import { defaultsSince } from './owner/federation-history.js';
import { extendedUntil } from './owner/overrides.js';
import type { ClaimRecord } from './owner/records.js';
import { backupState, type BackupState, type BackupFacts } from './status/backup-state.js';
import { isPausedInTime } from './status/claim-pause.js';
import { recoveryDeadline } from './status/claim-state.js';
import { findWaitStart, type WaitStart } from './status/restarts.js';
import { pauseOn, type Target, type Viewpoint } from './target.js';

/** A recovery waits for the strictest approvals and delay since it opened, and stops at a veto (promises 1 to 3). */
export function recoveryVersionState(
  { item, version, released, waitsFrom }: Target,
  claim: ClaimRecord,
  { membership, now }: Viewpoint,
): { readonly state: BackupState; readonly terms: null } {
  const { claimId, ballots, openedAt, vetoes } = claim;
  const defaults = defaultsSince(membership, openedAt);
  const terms = policyInForce(version.policies, defaults, openedAt);
  const facts = { claimId, ballots, terms, vetoed: item.filterEffective(vetoes).length > 0, released, now };
  const overridden = {
    extendedUntil: extendedUntil(item.record, { claimId }),
    notBefore: released ? null : findChoiceAt({ item, version }),
  };
  return {
    state: restartedState({ ...facts, ...overridden, pause: pauseOn(item, claim) }, waitsFrom, openedAt, membership),
    terms: null,
  };
}

/**
 * A suspect version waits until the override also offers the versions that it hides (promise 6). Recovering and renewing a
 * thief's version before then would replace the owner's for good.
 */
function findChoiceAt({ item, version }: Pick<Target, 'item' | 'version'>): number | null {
  const hidesAnother = item.versions.some(({ backupVersion }) => backupVersion < version.backupVersion);
  return version.isSuspect && hidesAnother ? version.voidFrom : null;
}

/** A recovery's wait, after a new item, a fresh start, a pause or the guardians' restart of all waits (promises 2, 4 and 11). */
export function restartedState(
  { pause, ...facts }: BackupFacts,
  committedAt: number | null,
  openedAt: number,
  membership: Membership,
): BackupState {
  const { recoveryDelaySeconds } = defaultsSince(membership, openedAt).policies;
  const deadlineOf = ({ waitingSince, releasableAt }: BackupState): number | null => {
    const delayEndsAt = addSeconds(waitingSince, recoveryDelaySeconds);
    return releasableAt === null ? null : latest(recoveryDeadline({ delayEndsAt }, releasableAt), facts.extendedUntil);
  };
  const stateFrom = ({ waitsFrom, ...start }: WaitStart): BackupState => {
    const started = {
      ...facts,
      ...start,
      ...(waitsFrom !== undefined && { waitsFrom: latest(waitsFrom, facts.waitsFrom) }),
    };
    const unpaused = backupState(started);
    return isPausedInTime(pause, deadlineOf(unpaused)) ? backupState({ ...started, pause }) : unpaused;
  };
  return stateFrom(findWaitStart(committedAt, memoryOf(membership).restarts, (start) => deadlineOf(stateFrom(start))));
}
