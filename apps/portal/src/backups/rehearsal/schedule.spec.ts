import { expect, it } from '@jest/globals';
import { nextRehearsalAt } from './schedule.js';

const DAY = 86_400_000;

it.each([
  [0, 0, 7],
  [0, 7, 21],
  [0, 21, 63],
  [0, 1000, 1365],
  [100, 63, 107],
])('suggests a version of day %i, rehearsed on day %i, on day %i', (saved, rehearsed, next) => {
  expect(nextRehearsalAt(saved * DAY, rehearsed * DAY)).toBe(next * DAY);
});
