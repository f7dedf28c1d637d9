/** Erases what a recovery has left on the device. */
import { changeState, readState, type ClientContext, type StoredClaim } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { getStoredClaim, loadClaim, type OpenedClaim } from './claim/claim-session.js';
import { isFinished, isRecovery, markSaved, takeOversOf } from './claim/erased-secrets.js';
import { queryClaim, type QueriedClaim } from './claim/query-claim.js';
import { findRemainder, isSettled } from './claim/remainder.js';

/** Input to {@link finishRecovery}. The backup's ids are those that `recover` returned. */
export interface FinishRecoveryInput {
  /** Defaults to the newest claim of this device. */
  readonly claimId?: string | undefined;
  readonly backupId: string;
  readonly manifestId: string;
}

/**
 * Call this once the user has saved the recovered secrets. It erases the blinds of all guesses, with which a thief of the
 * device could test memorable information offline.
 *
 * It also erases the claim's session keys, if q guardians confirm that the claim has no other backup to open, and all that
 * it opened are saved and rotated. If a will still waits or a guardian is off, a later `checkUp` erases them. They stay for as long
 * as the claim can bring back an item that was deleted before it. An inheritance claim is left as it is.
 *
 * @example
 * ```ts
 * const { backupId, manifestId } = await recover(context, { memorable, onSecrets: saveToWallet });
 * await finishRecovery(context, { backupId, manifestId });
 * ```
 * @returns whether the session keys are erased; `dropClaim` erases them in any case
 * @throws InputError NOT_CLAIMED
 */
export async function finishRecovery(context: ClientContext, input: FinishRecoveryInput): Promise<boolean> {
  context = await beginOperation(context);
  const stored = await getStoredClaim(context, input.claimId);
  if (isFinished(stored) || !isRecovery(stored)) return isFinished(stored);
  // A repeated recovery may have opened the renewed version, and the guess at the one taken over is then saved too.
  const taken = takeOversOf(stored).find(({ backupId }) => backupId === input.backupId);
  await markSaved(context, [input.manifestId, taken?.manifestId ?? input.manifestId]);
  return taken !== undefined && endIfSaved(context, stored.claimId);
}

/**
 * Asks the guardians what is left of a recovery, once she has saved all that it took over. Until then they could not end it.
 *
 * @returns whether its keys are erased
 */
export async function endIfSaved(context: ClientContext, claimId: string): Promise<boolean> {
  const [state, stored] = [await readState(context), await getStoredClaim(context, claimId)];
  if (isFinished(stored)) return true;
  if (!isSettled(state, stored) && stored.isRestored === undefined) return false;
  const claim = await loadClaim(context, claimId);
  const { size } = claim.federation.config;
  const askedAt = context.clock.now();
  const queried = await queryClaim(context, claim, { isEnough: (found) => size.hasApprovalQuorum(found.keys()) });
  return endIfComplete(context, claim, queried, askedAt);
}

/**
 * Ends a recovery that has nothing left to open, save or take over.
 *
 * @param askedAt - the device's time just before the query
 * @returns whether its keys are erased
 */
export async function endIfComplete(
  context: ClientContext,
  { claimId, federation }: Pick<OpenedClaim, 'claimId' | 'federation'>,
  queried: Pick<QueriedClaim, 'responses' | 'backups'>,
  askedAt: number,
): Promise<boolean> {
  const stored = await getStoredClaim(context, claimId);
  if (isFinished(stored)) return true;
  const remainder = await findRemainder(context, { federation, stored }, queried, askedAt);
  if (remainder === 'unknown' || remainder === (stored.isRestored ? 'optional' : 'wanted')) return false;
  const end = ({ isRestored: _, ...claim }: StoredClaim): StoredClaim =>
    remainder === 'nothing' ? withoutKeys(claim) : { ...claim, ...(remainder === 'optional' && { isRestored: true }) };
  const { claims } = await changeState(context, (state) => ({
    ...state,
    claims: state.claims.map((each) =>
      each.claimId === claimId && (remainder === 'wanted' || isSettled(state, each)) ? end(each) : each,
    ),
  }));
  return claims.some((each) => each.claimId === claimId && isFinished(each));
}

/** The entry stays, so that a check-up recognises the claim as this device's own. */
function withoutKeys({ wills: _, ...claim }: StoredClaim): StoredClaim {
  return { ...claim, keys: null, status: 'released', parcels: [], takeOvers: [], documents: [], evidenceLists: [] };
}
