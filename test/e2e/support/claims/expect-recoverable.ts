import { expect } from '@jest/globals';
import { recover } from '@wardkeep/client/internal';
import type { RunningFederation } from '../../harness/index.js';
import { claimAs, textOf, untilReleasable, type Person } from './people.js';

/** Recovers a person's backup on a new device, and expects the enrolled seed. Not in the index, which the demo imports. */
export async function expectRecoverable(
  federation: RunningFederation,
  { identity, memorable, seed }: Person,
  approvedBy: readonly number[],
): Promise<void> {
  const claim = await claimAs(federation, identity, { approvedBy });
  await untilReleasable(claim);
  const { secrets } = await recover(claim.device, { memorable, afterwards: 'nothing' });
  expect(textOf(secrets)).toBe(seed);
}
