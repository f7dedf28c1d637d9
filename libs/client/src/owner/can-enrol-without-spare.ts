/** Tells an app whether to offer a new backup without a spare. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { FederationId } from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../core/across-epochs.js';
import { type ClientContext, openFederation } from '../core/index.js';
import { fewestReceipts } from './enrolment/spare.js';

/**
 * Whether to offer `withoutSpare` when a new backup fails with `TOO_FEW_GUARDIANS`: as many guardians respond as a
 * recovery needs, and all guardians run 0.13 or later. False if that many always include a spare. It is advice only.
 *
 * @example
 * ```ts
 * const withoutSpare = (await canEnrolWithoutSpare(context)) && confirm('A guardian is down. Go on without a spare?');
 * await resumeEnrolment(context, backupId, { withoutSpare });
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED
 */
export async function canEnrolWithoutSpare(context: ClientContext, federationId?: FederationId): Promise<boolean> {
  await cryptoReady();
  return acrossEpochs(
    context,
    await openFederation(context, federationId),
    async (current) => (await fewestReceipts(context, current)) < current.config.size.minReceipts,
    (isPossible) => !isPossible,
  );
}
