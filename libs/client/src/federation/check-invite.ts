/** Finds out that an invite is dead, so that an app can say so before the owner types a secret. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { type FederationId, inviteKeyOf, publicKeyText } from '@wardkeep/protocol/internal';
import {
  type ClientContext,
  collect,
  getFederationState,
  openFederation,
  quorumError,
  readState,
  RefusedError,
} from '../core/index.js';

const TIMEOUT_MS = 8000;

/**
 * Asks the guardians whether the invite that this device joined with still admits a new owner. It takes no use of the
 * invite. Returning is no promise: guardians that are down leave the decision to the enrolment.
 *
 * @example
 * ```ts
 * await join(context, invite);
 * await checkInvite(context);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws RefusedError INVITE_EXPIRED, INVITE_REVOKED, INVITE_UNKNOWN, INVITE_USED_UP, INVITE_HELD or COPIES_NEEDED if no
 *   guardian accepts the invite, and so many refuse it that the rest are no quorum
 * @throws InputError NOT_JOINED
 */
export async function checkInvite(context: ClientContext, federationId?: FederationId): Promise<void> {
  await cryptoReady();
  const federation = await openFederation(context, federationId);
  const state = await readState(context);
  const { token } = getFederationState(state, federation.federationId);
  // Guardians that know an owner key ignore the invite, which that key may itself have used up.
  if (token === null || state.owners.some((owner) => owner.federationId === federation.federationId)) return;
  const tokenKey = publicKeyText(inviteKeyOf(token.reveal()));
  const step = 'check-currency';
  const { enough, outcomes } = await collect(
    context,
    federation.guardians,
    (guardian, options) => guardian.checkInvite({ tokenKey }, options),
    { step, need: 1, retries: 0, timeoutMs: TIMEOUT_MS },
  );
  if (enough) return;
  const error = quorumError(step, federation.config.size.approvalThreshold, outcomes);
  if (error instanceof RefusedError && (error.code.startsWith('INVITE_') || error.code === 'COPIES_NEEDED'))
    throw error;
}
