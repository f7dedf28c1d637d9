/** Tells an app whether to offer a new backup without a spare. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { FederationId } from '@wardkeep/protocol/internal';
import { type ClientContext, openFederation } from '../internal/index.js';
import { listUnreachableGuardians } from '../list-unreachable-guardians.js';
import { fewestReceipts } from './enrolment/spare.js';

/**
 * Whether a new backup can be finished now, but only `withoutSpare`: exactly as many guardians respond as a recovery
 * needs, and all guardians run 0.13 or later. The result is advice only.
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
  const down = await listUnreachableGuardians(context, federationId);
  const federation = await openFederation(context, federationId);
  const { size } = federation.config;
  const up = size.guardians - down.length;
  return up < size.minReceipts && up >= (await fewestReceipts(context, federation));
}
