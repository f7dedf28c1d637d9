// What the devices that a recovery or a dropped renewal has left must be able to do, wherever their state was stored.
import { expect } from '@jest/globals';
import type { FrozenFederation } from './frozen-federation.js';
import type { DeviceName } from './release-set.js';

/** After a check-up. A dropped renewal's number 3 is not used again, because a guardian may hold that policy. */
const EXPECTED: Readonly<Record<DeviceName, { backupVersion: number; policyNumber: number }>> = {
  recovered: { backupVersion: 2, policyNumber: 2 },
  'taken-over': { backupVersion: 1, policyNumber: 1 },
  'taking-over': { backupVersion: 1, policyNumber: 1 },
  'dropped-renewal': { backupVersion: 1, policyNumber: 4 },
};

/** The names of the devices. */
export const DEVICE_NAMES = Object.keys(EXPECTED) as DeviceName[];

/** Checks that the device in the folder `state` owns its backup and reads its plan. */
export async function expectWorkingDevice(
  { cli, set }: FrozenFederation,
  name: DeviceName,
  state: string,
): Promise<void> {
  const { backupVersion, policyNumber } = EXPECTED[name];
  const { backups } = await cli.run('check-up', '--state', state);
  expect(backups).toMatchObject([{ backupVersion, healthy: 3, takenOver: null }]);
  expect(await cli.run('policy', 'show', '--state', state)).toMatchObject({
    number: policyNumber,
    policy: { owner: { contact: set.devices?.[name].contact } },
  });
}
