import { expect, it } from '@jest/globals';
import { groupByOwner, lastActivity } from './group-by-owner.js';

const ada = { surname: 'Example', givenNames: 'Ada', dateOfBirth: '1984-02-29' };
const items = [
  { backupId: 'seed', identity: ada },
  { backupId: 'spouse', identity: { ...ada, givenNames: 'Bruno' } },
  { backupId: 'will', identity: { ...ada, surname: 'EXAMPLE' } },
  { backupId: 'unnamed' },
];

it.each([
  [[], ['seed will', 'spouse', 'unnamed']],
  [
    ['seed', 'unnamed'],
    ['seed will unnamed', 'spouse'],
  ],
  [
    ['seed', 'spouse'],
    ['seed will', 'spouse', 'unnamed'],
  ],
])('groups the items on a shared phone, with a death notice for %j', (ids, expected) => {
  const deaths = ids.map((backupId) => ({ backupId, heardAt: 1, answerBy: 2, isAnswered: false }));
  const groups = groupByOwner(items, deaths, Date.UTC(2026, 0));
  expect(groups.map((group) => group.map(({ backupId }) => backupId).join(' '))).toEqual(expected);
});

it("dates her last activity from any of her items, but not from her husband's", () => {
  const signed = (givenNames: string, signedAt: number) => ({
    federationId: 'f',
    identity: { surname: 'Müller', givenNames, dateOfBirth: '1980-02-03' },
    signedAt,
  });
  expect(lastActivity([signed('Anna', 1)], [signed('Anna', 2), signed('Bo', 3)], Date.now())).toBe(2);
});
