/** Asks guardians whether this device's keys are reported stolen, which the response to a claim does not say. */
import { parseGuardianIndex } from '@wardkeep/protocol/internal';
import type { ClientContext, DeviceState, JoinedFederation } from '../../core/index.js';
import { collectHealth } from '../../owner/health/request.js';
import { getOwnerKey, type DeviceOwnerKey } from '../../owner/owner-key.js';
import type { AgreedBackup } from './query-claim.js';
import { makerOf } from './restore-progress.js';

/**
 * Leaves out the versions of each key that t guardians report as overridden. A thief may have a copy of such a key, so its
 * items need a take-over although this device holds them. Makes no request without a version.
 *
 * @param held - versions that keys of this device have made
 */
export async function unreportedVersions(
  context: ClientContext,
  federation: JoinedFederation,
  state: DeviceState,
  held: readonly AgreedBackup[],
): Promise<AgreedBackup[]> {
  const reported = new Set<string>();
  for (const ownerKey of new Set(held.map(makerOf))) {
    const owner = getOwnerKey(state, { federationId: federation.federationId, ownerKey });
    if (await isReported(context, federation, owner)) reported.add(ownerKey);
  }
  return held.filter((version) => !reported.has(makerOf(version)));
}

async function isReported(context: ClientContext, federation: JoinedFederation, owner: DeviceOwnerKey) {
  const { ok } = await collectHealth(context, federation, owner);
  const reporters = ok
    .filter(({ value }) => (value.response.overridden ?? []).length > 0)
    .map(({ index }) => parseGuardianIndex(index));
  return federation.config.size.hasRecoverQuorum(reporters);
}
