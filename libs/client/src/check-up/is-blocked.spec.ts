import { expect, it } from '@jest/globals';
import { isBlocked } from './is-blocked.js';

const openedAt = Date.UTC(2026, 5, 1);
const identity = { givenNames: 'Fay', surname: 'Okafor', dateOfBirth: '1980-02-03' };
const will = { federationId: 'f', backupId: 'w', holders: [1, 2, 3], committedAt: openedAt - 1, identity };
const halfway = { federationId: 'f', status: 'released', openedAt, isPartlyRestored: true, sent: { identity } };

it.each([
  ['that its recovery has yet to take over', false, {}, {}],
  ['before its recovery has restored anything', true, {}, { isPartlyRestored: undefined }],
  ['that an expired recovery has left', true, {}, { status: 'expired' }],
  ['that its recovery has taken over', true, { holders: [] }, {}],
  ['that its recovery has renewed', true, { committedAt: openedAt + 1 }, {}],
  ['under another name', true, { identity: { ...identity, givenNames: 'Gil' } }, {}],
  ['with other guardians', true, { federationId: 'g' }, {}],
])('a reported item %s blocks the device: %s', (_, expected, item, claim) => {
  const found = { backups: [{ backupId: 'w', overriddenFrom: openedAt }] };
  const overview = { backups: [{ ...will, ...item }], claims: [{ ...halfway, ...claim }] };
  expect(isBlocked(...([found, overview] as unknown as Parameters<typeof isBlocked>))).toBe(expected);
});
