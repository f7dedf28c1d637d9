import { openClaim } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { RunningFederation } from '../../harness/index.js';
import { approveHeirs, type SharedTime } from './index.js';

/** Opens an heir's claim, which guardians 1 and 2 approve with a death of today. */
export async function claimRecentDeath(
  federation: RunningFederation,
  time: SharedTime,
  dead: IdentityInput,
  heir: IdentityInput,
) {
  const { claimId } = await openClaim(await time.device(), { identity: dead, heir: { identity: heir } });
  const diedOn = new Date(time.clock.now()).toISOString().slice(0, 10);
  await approveHeirs(federation, [1, 2], { claimId, dead, heir, diedOn });
  return { claimId };
}
