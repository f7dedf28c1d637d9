import { expect, it } from '@jest/globals';
import type { SealedConfig } from '../membership/config.js';
import { FederationSize } from '../membership/federation-size.js';
import { consentCovers, mayEraseOldEpoch, waivableGuardians } from './consent.js';

const WEEK_MS = 7 * 86_400_000;
const ALL = [1, 2, 3, 4, 5];
const agreed = {
  guardians: ALL.map((index) => ({ index })),
  size: FederationSize.defaults(5),
} as unknown as SealedConfig;

it('covers only the guardians and backups that the operator saw', () => {
  const consent = { missing: [4, 5], leftBehind: 2, manifestIds: ['a', 'b'] };
  expect(consentCovers(consent, [5], ['b'])).toBe(true);
  expect(consentCovers(consent, [3, 5], ['b'])).toBe(false);
  expect(consentCovers(consent, [5], ['b', 'c'])).toBe(false);
});

it('covers backups by their number if an earlier release stored the consent', () => {
  expect(consentCovers({ missing: [], leftBehind: 1 }, [], ['a'])).toBe(true);
  expect(consentCovers({ missing: [], leftBehind: 1 }, [], ['a', 'b'])).toBe(false);
});

it.each<[string | null, number[], number[], boolean]>([
  ['commit', ALL, [], true],
  ['commit', [1, 2, 3, 4], [], false],
  ['commit', [1, 2, 3, 4], [5], true],
  ['abort', ALL, [], false],
  [null, ALL, [], false],
])('decides on erasure after the decision %s, with %j active and %j waived', (decision, active, missing, expected) => {
  const record = { certificate: decision && { decision }, active: new Set(active) };
  expect(mayEraseOldEpoch(record as never, agreed, { missing, leftBehind: 0 })).toBe(expected);
});

it.each<[string, number[], number, number[]]>([
  ['routine', [1, 2, 3, 4], WEEK_MS - 1, []],
  ['routine', [1, 2, 3, 4], WEEK_MS, [5]],
  ['theft', [1, 2, 3, 4], 0, [5]],
  ['theft', [1, 2, 3], WEEK_MS, []],
])('lists who may be waived in a %s reshare, with %j active after %i ms', (reason, active, elapsedMs, expected) => {
  const record = { proposal: { body: { reason } }, active: new Set(active) };
  expect(waivableGuardians(record as never, agreed, elapsedMs)).toEqual(expected);
});
