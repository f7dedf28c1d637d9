import { expect, it } from '@jest/globals';
import { normalizeIdentity } from '@wardkeep/protocol/internal';
import { findLikeness, findUnfoundIdentity } from './similar-members.js';

function likeness(claimed: string, enrolled: string) {
  const canonicalOf = (text: string) =>
    normalizeIdentity({ surname: text.slice(0, -11), givenNames: '', dateOfBirth: text.slice(-10) }, Date.UTC(2030, 0))
      .canonical;
  return findLikeness(canonicalOf(claimed), canonicalOf(enrolled));
}

it.each([
  ['Grace Achieng 1970-03-04', 'Achieng 1970-03-04', ['name']],
  ['Grace Achieng 1970-01-01', 'Achieng 1970-XX-XX', ['name']],
  ['Mohammed 1970-01-01', 'Muhamad 1970-01-01', ['name']],
  ['Atieng 1970-03-04', 'Achieng 1970-03-04', ['name']],
  ['Grace Achieng 1970-03-04', 'Achieng Grace 1964-11-20', ['birth-date']],
  ['Grace Achieng 1970-03-04', 'Achieng 1971-01-01', ['name', 'birth-date']],
  ['Grace Achieng 1970-03-04', 'Grace Otieno 1970-04-03', ['name', 'birth-date']],
  ['Grace Achieng Otieno 1970-03-04', 'Grace Otieno 1982-07-09', ['name', 'birth-date']],
])('takes %s for %s', (claimed, enrolled, differs) => {
  expect(likeness(claimed, enrolled)?.differs).toEqual(differs);
});

it.each([
  ['Grace Achieng 1970-01-01', 'Peter Kamau 1970-01-01'],
  ['Grace Achieng 1970-03-04', 'Grace Wanjiru 1985-09-12'],
  ['Grace Achieng 1970-03-04', 'Achieng 1999-01-01'],
  ['Li 1970-01-01', 'Lu 1970-01-01'],
])('does not take %s for %s', (claimed, enrolled) => {
  expect(likeness(claimed, enrolled)).toBeNull();
});

it('ranks a part of her name above a shared word, and that above a shared birthday', () => {
  const scores = ['Achieng', 'Grace Otieno', 'Peter Kamau'].map(
    (name) => likeness('Grace Achieng 1970-03-04', `${name} 1970-03-04`)!.score,
  );
  expect(scores).toEqual([...new Set(scores)].toSorted((a, b) => b - a));
});

it('looks for members only while a live claim has been searched and has found nothing', () => {
  const identity = { surname: 'Achieng', givenNames: '', dateOfBirth: '1970-03-04', display: '', contact: '' };
  const view = { status: 'open', identityStatus: 'matches', identity, holdsBackup: false } as const;
  expect(findUnfoundIdentity(view)).toBe(identity);
  for (const change of [{ status: 'rejected' }, { identityStatus: 'pending' }, { holdsBackup: true }] as const)
    expect(findUnfoundIdentity({ ...view, ...change })).toBeNull();
});
