import { expect, it } from '@jest/globals';
import { FIRST } from '../../membership/members.fixture.js';
import { DAY, inheritancePolicyOf, NOTARY, SPOUSE } from '../heirs/heirs.fixture.js';
import type { KnownPolicy } from './applicable-policies.js';
import { pendingForHeirs } from './pending-for-heirs.js';

const NOTHING = { heirs: [], looserFrom: null };
const naming = (...digests: string[]) => ({ executors: digests.map((digest) => ({ digest })) });
const onDay = (day: number, ...policies: KnownPolicy[]) =>
  pendingForHeirs(policies, { membership: FIRST.membership, unlock: 'phrase' }, day * DAY);
const first = inheritancePolicyOf(1, 0, naming(NOTARY));
const added = inheritancePolicyOf(2, 100, naming(NOTARY, SPOUSE));

it('counts the first heirs at once, also in place of anyone with the phrase', () => {
  expect(onDay(0, first)).toEqual(NOTHING);
  expect(onDay(100, inheritancePolicyOf(1, 0, naming()), added)).toEqual(NOTHING);
});

it('lists an added heir for 30 days, and not the one who stays', () => {
  expect(onDay(129, first, added)).toEqual({ heirs: [{ digest: SPOUSE, from: 130 * DAY }], looserFrom: null });
  expect(onDay(130, first, added)).toEqual(NOTHING);
});

it('keeps his date through a later change, which has its own', () => {
  const strict = inheritancePolicyOf(2, 100, { ...naming(NOTARY, SPOUSE), together: 2 });
  const loose = inheritancePolicyOf(3, 110, naming(NOTARY, SPOUSE));
  expect(onDay(120, first, strict, loose)).toEqual({
    heirs: [{ digest: SPOUSE, from: 130 * DAY }],
    looserFrom: 140 * DAY,
  });
});

it('lists nothing for a removal or a stricter condition', () => {
  const removed = inheritancePolicyOf(3, 110, { ...naming(NOTARY), notBefore: 900 * DAY });
  expect(onDay(111, first, added, removed)).toEqual(NOTHING);
});

it('gives each change its own date, in whatever order the policies are listed', () => {
  const loosened = inheritancePolicyOf(3, 110, { ...naming(NOTARY, SPOUSE), standIn: true });
  expect(onDay(120, loosened, added, first)).toEqual({
    heirs: [{ digest: SPOUSE, from: 130 * DAY }],
    looserFrom: 140 * DAY,
  });
});
