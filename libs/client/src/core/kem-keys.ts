/** Fetches the guardians' X-Wing keys, which the device state does not hold. */
import { memoize, inSteps } from '@wardkeep/crypto/internal';
import { kemDigestsOf, withKemKeys, type KemKeys, type Membership } from '@wardkeep/protocol/internal';
import { collect } from './collect.js';
import type { ClientContext } from './context.js';
import { TooFewGuardiansError } from './errors.js';
import type { JoinedFederation } from './federation.js';

/** By config id, which fixes the keys. */
const cacheOf = memoize((): { keys?: readonly KemKeys[] } => ({}), 16);

/**
 * The membership to seal anything to guardians with. In a suite 2 config it has their X-Wing keys, from any one of them.
 *
 * @throws TooFewGuardiansError if none supplies them. It never falls back to suite 1
 */
export async function membershipForSealing(
  context: ClientContext,
  { membership, config, guardians }: JoinedFederation,
): Promise<Membership> {
  const digests = kemDigestsOf(config);
  if (digests.length === 0) return membership;
  const cache = cacheOf(config.id);
  const { keys: known } = cache;
  if (known !== undefined) return inSteps(() => withKemKeys(membership, known));
  const { ok, outcomes } = await collect(
    // The request is part of its caller's step.
    { ...context, onProgress: undefined },
    guardians,
    async (guardian, options) => {
      const { keys } = await guardian.kemKeys({ digests }, options);
      return { keys, keyed: await inSteps(() => withKemKeys(membership, keys)) };
    },
    { step: 'find-federation', need: 1, firstWave: 2 },
  );
  const [first] = ok;
  if (first === undefined)
    throw new TooFewGuardiansError('find-federation', config.size.approvalThreshold, 0, outcomes);
  cache.keys = first.value.keys;
  return first.value.keyed;
}
