import { expect, it } from '@jest/globals';
import { findNewerRelease, findRuntimeEnd } from './software-age.js';

it.each([
  ['20.19.0', '2026-04-29', null],
  ['20.19.0', '2026-05-01', Date.UTC(2026, 3, 30, 12)],
  ['22.12.0', '2026-05-01', null],
  ['99.0.0', '2040-01-01', null],
])('findRuntimeEnd of %s on %s is %s', (runtime, day, end) => {
  expect(findRuntimeEnd(runtime, Date.parse(day))).toBe(end);
});

it.each([
  [['0.9.9', '0.11.0', null], null],
  [['0.11.1', '0.100.0', '0.12.0'], '0.100.0'],
  [['1.0.0-rc.1', '9.9.9 from evil.example'], null],
  [[], null],
])('findNewerRelease than 0.11.0 among %j is %s', (reported, newer) => {
  expect(findNewerRelease('0.11.0', reported)).toBe(newer);
});
