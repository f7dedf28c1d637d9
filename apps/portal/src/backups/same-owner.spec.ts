import { describe, expect, it } from '@jest/globals';
import { othersOfSameOwner } from './same-owner.js';

const ada = { surname: 'Example', givenNames: 'Ada', dateOfBirth: '1984-02-29' };
const identities = new Map([
  ['seed', ada],
  ['will', { ...ada, surname: 'EXAMPLE' }],
  ['deleted', ada],
  ['spouse', { ...ada, givenNames: 'Bruno' }],
]);
const backups = [...identities.keys(), 'imported', 'older'].map((backupId) => ({
  backupId,
  endsAt: backupId === 'deleted' ? 1 : null,
}));

describe('when spouses keep their backups on one phone', () => {
  it.each([
    ['seed', ['will']],
    ['spouse', []],
    ['imported', []],
  ])('extends a check-in for %s to %j', (id, expected) => {
    const others = othersOfSameOwner(id, backups, (each) => identities.get(each) ?? null, Date.UTC(2026, 0));
    expect(others.map(({ backupId }) => backupId)).toEqual(expected);
  });
});
