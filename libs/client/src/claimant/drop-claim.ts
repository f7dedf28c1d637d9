/** Removes a claim from the device. */
import { changeState, InputError, withDropped, type ClientContext } from '../core/index.js';
import { findActs, withoutActs } from '../owner/acts/pending-acts.js';
import { withOwnClaims } from '../owner/answers.js';
import { isRecovery, uninstalledKeys } from './claim/erased-secrets.js';

/**
 * Deletes an opened or joined claim and its keys from this device. Guardians are not notified and let the claim expire;
 * `withdrawClaim` closes it. A new owner key that guardians may have accepted stays on the device, and so does a pending
 * withdrawal.
 *
 * @example
 * ```ts
 * const { claimId, status } = await claimStatus(context);
 * if (status === 'expired') await dropClaim(context, claimId);
 * ```
 * @throws InputError NOT_CLAIMED
 */
export async function dropClaim(context: Pick<ClientContext, 'store'>, claimId: string): Promise<void> {
  await changeState(context, (state) => {
    const claims = state.claims.filter((claim) => claim.claimId !== claimId);
    const joins = state.joins.filter((join) => join.claimId !== claimId);
    if (claims.length === state.claims.length && joins.length === state.joins.length)
      throw new InputError('NOT_CLAIMED', 'this device has no such claim');
    const kept = state.claims
      .flatMap((claim) => (claim.claimId === claimId ? uninstalledKeys(state, claim) : []))
      .filter(({ newOwnerKey }, at, all) => all.findIndex((each) => each.newOwnerKey === newOwnerKey) === at)
      .filter(({ newOwnerKey }) => state.owners.every(({ key }) => key !== newOwnerKey))
      // Undated, because new backups use the newest key.
      .map(({ federationId, newOwnerKey: key, seed }) => ({ federationId, key, seed, createdAt: null }));
    // Guardians go on listing a recovery, which must not look like another device's.
    const own = state.claims
      .filter((claim) => claim.claimId === claimId && isRecovery(claim))
      .map((claim) => claim.claimId);
    // Without its keys, nobody could continue a claim or join that is sent again.
    const unusable = (['claim', 'join'] as const).flatMap((type) => findActs(state, { type, claimId }));
    const ids = [...state.claims, ...state.joins].map((each) => each.claimId).filter((id) => id === claimId);
    const rest = withDropped(withOwnClaims(withoutActs(state, unusable), own), ids);
    return { ...rest, owners: [...state.owners, ...kept], claims, joins };
  });
}
