import { openClaim } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { RunningFederation } from '../../harness/index.js';
import { type SharedTime, untilKnown } from './index.js';

/** Opens an heir's claim, which guardians 1 and 2 approve with a death of today. */
export async function claimRecentDeath(
  federation: RunningFederation,
  time: SharedTime,
  dead: IdentityInput,
  heir: IdentityInput,
) {
  const { claimId } = await openClaim(await time.device(), { identity: dead, heir: { identity: heir } });
  await untilKnown(federation, claimId, [1, 2]);
  const date = new Date(time.clock.now()).toISOString().slice(0, 10);
  const death = { names: [dead], date, check: 'register', independent: true };
  const vote = { decision: 'approve', identity: heir, method: 'in-person', documents: ['passport'], death };
  for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, vote);
  return { claimId };
}
