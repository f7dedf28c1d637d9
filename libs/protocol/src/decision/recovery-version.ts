/** Applies the rules of recovery to one version of an owner's item. Times are milliseconds since 1970. */
import { LIMITS } from '../limits.js';
import type { Membership } from '../membership/membership.js';
import { afterStandstills, findKeptUntil, memoryOf } from '../membership/memory.js';
import { addSeconds, latest } from '../times.js';
import { ballotsFor } from './by-name/backup-match.js';
import { policyInForce } from './conditions/policy-in-force.js';
import { defaultsSince } from './owner/federation-history.js';
import { extendedUntil } from './theft/overrides.js';
import type { ClaimRecord } from './owner/records.js';
import { backupState, type BackupState, type BackupFacts } from './status/backup-state.js';
import { isPausedInTime } from './status/claim-pause.js';
import { recoveryDeadline } from './status/claim-state.js';
import { findWaitStart, type WaitStart } from './status/restarts.js';
import { pauseOn, type Target, type Viewpoint } from './target.js';

/** A recovery waits for the strictest approvals and delay since it opened, and stops at a veto (promises 1 to 3). */
export function recoveryVersionState(
  target: Target,
  claim: ClaimRecord,
  { membership, now }: Viewpoint,
): { readonly state: BackupState; readonly terms: null } {
  const { item, version, released, waitsFrom } = target;
  const { claimId, openedAt, vetoes } = claim;
  const ballots = ballotsFor(target, claim);
  const defaults = defaultsSince(membership, openedAt);
  const asked = policyInForce(version.policies, defaults, openedAt);
  const terms = { ...asked, delaySeconds: Math.max(asked.delaySeconds, shortestDelayOf(target, membership)) };
  const vetoed = item.filterEffective(vetoes).length > 0;
  const facts = { claimId, ballots, terms, vetoed, released, now, extendedUntil: extendedUntil(item.record) };
  return {
    state: restartedState({ ...facts, pause: pauseOn(item, claim) }, waitsFrom, openedAt, membership),
    terms: null,
  };
}

/** Without a sentence only her veto stops deceived guardians, so outside trials no policy shortens the week (promise 2). */
function shortestDelayOf({ needsMatch }: Target, { current }: Membership): number {
  return needsMatch && current.policies.trial !== true ? LIMITS.recoveryDelaySeconds : 0;
}

/** A recovery's wait, after a new version, a pause or the guardians' restart of all waits (promises 2, 4 and 11). */
export function restartedState(
  { pause, ...facts }: BackupFacts,
  committedAt: number | null,
  openedAt: number,
  membership: Membership,
): BackupState {
  const { recoveryDelaySeconds } = defaultsSince(membership, openedAt).policies;
  const memory = memoryOf(membership);
  const deadlineOf = ({ waitingSince, releasableAt }: BackupState): number | null => {
    if (releasableAt === null) return null;
    const end = recoveryDeadline({ delayEndsAt: addSeconds(waitingSince, recoveryDelaySeconds) }, releasableAt);
    return latest(afterStandstills(releasableAt, end, memory, facts.now), facts.extendedUntil);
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
  const state = stateFrom(findWaitStart(committedAt, memory.restarts, (start) => deadlineOf(stateFrom(start))));
  const deadline = deadlineOf(state);
  const isMoved = (memory.standstills ?? []).length > 0 || deadline === findKeptUntil(memory, facts.now);
  return isMoved && deadline !== null ? { ...state, extendedUntil: deadline } : state;
}
