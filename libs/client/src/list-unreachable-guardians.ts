/** Finds the guardians that are down, so that an app can say so before the owner types a secret. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { FederationId } from '@wardkeep/protocol/internal';
import { type ClientContext, openFederation } from './internal/index.js';

const TIMEOUT_MS = 8000;

/**
 * Asks each guardian once. The result is advice only: a guardian that responds may still refuse an enrolment.
 *
 * @param federationId - optional if the device has joined only one
 * @returns the indexes of the guardians that gave no valid response in time
 * @throws InputError NOT_JOINED
 */
export async function listUnreachableGuardians(
  context: ClientContext,
  federationId?: FederationId,
): Promise<readonly number[]> {
  await cryptoReady();
  const { guardians } = await openFederation(context, federationId);
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const responses = await Promise.allSettled(guardians.map((guardian) => guardian.federation({ signal })));
  context.signal?.throwIfAborted();
  return guardians.filter((_, at) => responses[at]?.status === 'rejected').map(({ index }) => index);
}
