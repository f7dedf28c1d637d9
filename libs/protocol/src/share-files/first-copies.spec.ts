import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../membership/federation-size.js';
import { type HadCopies, withCopyNews } from './first-copies.js';

const size = FederationSize.of(4, 3, 3);
const epochOf = (epoch: number, ...indexes: number[]) => ({
  epoch,
  size,
  guardians: indexes.map((index) => ({ index })),
});
const EPOCHS = [epochOf(1, 1, 2, 3, 4), epochOf(2, 1, 2, 5, 6)];
const NONE: HadCopies = { guardians: [], isEnough: false };
const COPY = { epoch: 1, at: 1, from: null, upTo: 1 };

const hear = (known: HadCopies, holders: number[], vouching: number[] = []) =>
  withCopyNews(known, EPOCHS, { counted: new Map(holders.map((index) => [index, [COPY, COPY]])), vouching });

describe('withCopyNews', () => {
  it('needs t guardians, however many copies and words fewer have', () => {
    expect(hear(hear(NONE, [1, 2], [1, 2]), [1, 2]).isEnough).toBe(false);
    expect(hear(NONE, [1, 2, 3]).isEnough).toBe(true);
  });

  it('does not count a guardian whose report has no counted copy', () => {
    expect(withCopyNews(NONE, EPOCHS, { counted: new Map([[1, []]]), vouching: [] })).toEqual(NONE);
  });

  it('counts a guardian whose copy has lapsed since', () => {
    expect(hear(hear(NONE, [4]), [1, 2]).isEnough).toBe(true);
  });

  it('does not add up guardians who never served together', () => {
    expect(hear(NONE, [3, 4, 5, 6]).isEnough).toBe(false);
  });

  it('lets a newcomer learn it from t guardians of one epoch', () => {
    expect(hear(NONE, [], [1, 3, 4]).isEnough).toBe(true);
  });

  it('never takes it back', () => {
    expect(hear({ guardians: [], isEnough: true }, []).isEnough).toBe(true);
  });
});
