import { expect, it } from '@jest/globals';
import type { DeviceState } from '../../core/index.js';
import { recoveredNames } from './stored-identity.js';

const ANNA = { surname: 'Keller', givenNames: 'Anna', dateOfBirth: '1980-02-03' };
const MARRIED = { ...ANNA, surname: 'Berg' };
const claimOf = (...ids: string[]) => ({ sent: { identity: ANNA }, takeOvers: ids.map((backupId) => ({ backupId })) });

it.each([
  ['an item of the same claim', { identity: MARRIED }, [claimOf('seed')], MARRIED],
  ['an item of an earlier claim', { identity: MARRIED }, [claimOf('seed'), claimOf()], MARRIED],
  ['an item enrolled on this device', { identity: ANNA, newIdentity: MARRIED }, [claimOf()], MARRIED],
  ['no item of a spouse', { identity: { ...ANNA, givenNames: 'Tom' }, newIdentity: MARRIED }, [claimOf()], undefined],
])('gives a recovered item the new name of %s', (_, names, claims, newIdentity) => {
  const state = { backups: [{ backupId: 'seed', ...names }], claims } as unknown as DeviceState;
  expect(recoveredNames(state, state.claims.at(-1), Date.UTC(2026, 0))).toEqual({ identity: ANNA, newIdentity });
});
