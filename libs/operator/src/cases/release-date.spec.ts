import { expect, it } from '@jest/globals';
import { FederationSize } from '@wardkeep/protocol/internal';
import { findReleaseDate } from './release-date.js';

const size = FederationSize.of(4, 3, 3);
const wait = (opensAt: number | null, backupId = 'a') => ({ backupId, opensAt });

it.each([
  [30, [60, 60, 60], { at: 60, isEstimate: false }],
  [60, [30, 31, 32], { at: 32, isEstimate: false }],
  [30, [30, 60], { at: 60, isEstimate: false }],
  [30, [30, 30, 9999], { at: 30, isEstimate: false }],
  [30, [60, null, null], { at: 60, isEstimate: true }],
  [30, [], { at: 30, isEstimate: true }],
  [null, [30, 30, 30], null],
])('combines an own wait of %j with %j to %j, if three of four are needed', (own, peers, date) => {
  const reports = peers.map((at) => [wait(1, 'other'), wait(at)]);
  expect(findReleaseDate(wait(own), reports, size)).toEqual(date);
});

it('counts a peer once, however often it lists the backup', () => {
  expect(findReleaseDate(wait(30), [[wait(30), wait(30)]], size)?.isEstimate).toBe(true);
});
