/** Tells an app whether to offer a new backup without a spare. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { FederationId } from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../core/across-epochs.js';
import { type ClientContext, collect, type JoinedFederation, openFederation } from '../core/index.js';

/**
 * Whether to offer `withoutSpare` when a new backup fails with `TOO_FEW_GUARDIANS`: as many guardians respond as a
 * recovery needs. False if that many always include a spare. It is advice only.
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
    (current) => hasQuorumWithoutSpare(context, current),
    (isPossible) => !isPossible,
  );
}

async function hasQuorumWithoutSpare(
  context: ClientContext,
  { config, guardians }: JoinedFederation,
): Promise<boolean> {
  const need = config.size.receiptsFor(1);
  if (need >= config.size.minReceipts) return false;
  const { enough } = await collect(
    // A progress event would show a guardian's response as a finished step of the enrolment.
    { ...context, onProgress: undefined },
    guardians,
    (guardian, options) => guardian.federation(options),
    { step: 'check-up', need },
  );
  return enough;
}
