/** Continues recoveries during a check-up, weeks after the owner last looked at her claim. */
import type { FederationId } from '@wardkeep/protocol/internal';
import { readState, type ClientContext, type DeviceState, type StoredClaim } from '../core/index.js';
import { changeClaim, loadClaim } from './claim/claim-session.js';
import { isFinished, isRecovery } from './claim/erased-secrets.js';
import { isSettled } from './claim/remainder.js';
import { endIfComplete } from './finish-recovery.js';
import { queryCurrent, settleWills } from './wills/take-over-wills.js';

const ENDED = ['expired', 'rejected', 'withdrawn'] as const;

/** A claim can expire after it has restored everything, but before the device has learned so. */
const isRunning = (state: DeviceState, claim: StoredClaim): boolean =>
  isRecovery(claim) &&
  !isFinished(claim) &&
  (ENDED.every((status) => status !== claim.status) || (claim.status === 'expired' && isSettled(state, claim)));

/**
 * Takes over the wills whose wait is over, and ends each recovery that is complete. Makes no request without an unfinished
 * recovery. If guardians are unreachable or refuse, the next check-up tries again.
 */
export async function resumeRecoveries(context: ClientContext, federationId: FederationId): Promise<void> {
  const state = await readState(context);
  for (const { claimId } of state.claims.filter(
    (each) => each.federationId === federationId && isRunning(state, each),
  )) {
    const askedAt = context.clock.now();
    const { claim, ...queried } = await queryCurrent(context, await loadClaim(context, claimId));
    const { responses } = queried;
    const { failure } = await settleWills(context, claim, responses);
    const reporters = (status: string) =>
      [...responses].flatMap(([index, each]) => (each.status === status ? [index] : []));
    const status = ENDED.find((each) => claim.federation.config.size.hasApprovalQuorum(reporters(each)));
    if (status !== undefined && status !== claim.stored.status && failure === null)
      await changeClaim(context, claimId, (old) => ({ ...old, status }));
    await endIfComplete(context, claim, queried, askedAt);
  }
}
