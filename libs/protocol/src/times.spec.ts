import { expect, it } from '@jest/globals';
import { addSeconds, compareTimes, earliest, isReached, latest } from './times.js';

it('finds the earliest and the latest of the times that exist, 0 included', () => {
  expect([earliest(null, 7, undefined, 3), latest(null, 7, undefined, 3), earliest(5, 0)]).toEqual([3, 7, 0]);
});

it('finds no time if none exists', () => {
  expect([earliest(), earliest(null), latest(), latest(undefined)]).toEqual([null, null, null, null]);
});

it('ends a period only if it has started', () => {
  expect([5, 0, null, undefined].map((start) => addSeconds(start, 2))).toEqual([2005, 2000, null, null]);
});

it('reaches a time in its own millisecond, and a missing time never', () => {
  expect([4, 5, 6, null, undefined].map((time) => isReached(time, 5))).toEqual([true, true, false, false, false]);
});

it('sorts missing times last, and treats two of them as equal', () => {
  expect([null, 10, 9, null, 0].sort(compareTimes)).toEqual([0, 9, 10, null, null]);
  expect([compareTimes(null, null), compareTimes(null, 1), compareTimes(1, null)]).toEqual([0, 1, -1]);
});
