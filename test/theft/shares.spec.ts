import { expect, it } from '@jest/globals';
import { CHANCE, listGrown } from './shares.js';

const RISK = 'guardians signed too late a date';
const sample = (count: number, histories: number) => ({ histories, risks: { [RISK]: count } });

it('lets no risk grow in the same histories', () => {
  expect(listGrown(sample(20, 600), sample(20, 600), 0)).toEqual([]);
  expect(listGrown(sample(21, 600), sample(20, 600), 0)).toEqual([RISK]);
  expect(listGrown(sample(1, 600), { histories: 600, risks: {} }, 0)).toEqual([RISK]);
});

it('allows for chance in other histories, and the less the more there are', () => {
  const recorded = sample(2000, 50_000);
  expect(listGrown(sample(1, 1), recorded, CHANCE)).toEqual([]);
  expect(listGrown(sample(15, 300), recorded, CHANCE)).toEqual([]);
  expect(listGrown(sample(2500, 50_000), recorded, CHANCE)).toEqual([RISK]);
  expect(listGrown(sample(1000, 50_000), recorded, CHANCE)).toEqual([]);
});
