import { expect, it } from '@jest/globals';
import { findNetworkPermissions } from './private-network.js';

const browserWith = (userAgent: string, known: readonly string[]) => ({
  userAgent,
  permissions: {
    query: ({ name }: PermissionDescriptor) =>
      known.includes(name) ? Promise.resolve({ name } as PermissionStatus) : Promise.reject(new TypeError(name)),
  },
});

it.each([
  ['Chrome/100.0', []],
  ['Chrome/143.0', ['local-network-access']],
  ['Chrome/156.0', ['local-network', 'loopback-network']],
  ['Firefox/150.0', ['local-network', 'loopback-network']],
])('finds the permissions of %s', async (userAgent, known) => {
  expect((await findNetworkPermissions(browserWith(userAgent, known))).map(({ name }) => name)).toEqual(known);
});

it('finds none without the Permissions API', async () => {
  expect(await findNetworkPermissions({ userAgent: 'Safari/604.1' })).toEqual([]);
});
