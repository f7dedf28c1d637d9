// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { combineCommitments, commitmentAt, verifyPart } from './feldman.js';
import {
  addPoints,
  addScalars,
  multiplyBase,
  multiplyPoint,
  multiplyScalars,
  parsePoint,
  randomScalar,
  scalarFromNumber,
  subtractScalars,
  type PointBytes,
} from './group.js';
import { weightsAtZero } from './lagrange.js';
import { sumMultiples } from './public-sums.js';
import { cryptoReady, readyCurve } from './ready.js';
import { derivedRng } from './rng.js';
import { coded } from './testing/coded.js';

const scalarOf = (seed: number) => randomScalar(derivedRng(new Uint8Array(32), String(seed)));
const pointOf = (seed: number) => multiplyBase(scalarOf(seed));
const minus = (value: number) => subtractScalars(scalarFromNumber(0), scalarFromNumber(value));
const horner = (points: readonly PointBytes[], x: number) =>
  points.reduceRight((sum, each) => addPoints(multiplyPoint(scalarFromNumber(x), sum), each));

describe("sums of public points, compared with libsodium's single operations", () => {
  beforeAll(cryptoReady);

  it('keep the smallest and largest encodings', () => {
    const valid = Array.from({ length: 40 }, (_, at) => [
      new Uint8Array(32).with(0, 2 * at + 2),
      new Uint8Array(32)
        .fill(255)
        .with(31, 127)
        .with(0, 236 - 2 * at),
    ])
      .flat()
      .filter((bytes) => readyCurve().isPoint(bytes))
      .map(parsePoint);
    expect(valid.length).toBeGreaterThan(10);
    expect(valid.map((each) => sumMultiples([1n], [each]))).toEqual(valid);
  });

  it('recognise every representative of the identity', () => {
    for (let seed = 0; seed < 32; seed++) {
      const [a, b] = [pointOf(seed), pointOf(seed + 100)];
      expect(() => sumMultiples([1n, 1n, -1n], [a, b, addPoints(a, b)])).toThrow(coded('POINT_IDENTITY'));
      const cancelling = multiplyPoint(minus(1), addPoints(a, b));
      expect(() => commitmentAt([a, a, cancelling, a, b], 1)).toThrow(coded('POINT_IDENTITY'));
    }
  });

  it('give the same public shares', async () => {
    const points = fc.array(fc.integer().map(pointOf), { minLength: 1, maxLength: 8 });
    const index = fc.oneof(fc.integer({ min: 1, max: 8 }), fc.integer({ min: 1, max: 255 }));
    await fc.assert(fc.property(points, index, (each, x) => expect(commitmentAt(each, x)).toEqual(horner(each, x))));
  });

  describe.each([2, 3, 4, 5, 8])('with %i commitments', (length) => {
    it.each([1, 5, 7, 255])('reject a true part for index %i if the commitments cancel at any step', (x) => {
      for (let step = 0; step < length - 1; step++) {
        let part = scalarOf(0);
        const commitments = [multiplyBase(part)];
        for (let at = length - 2; at >= 0; at--) {
          const coefficient = at === step ? multiplyScalars(minus(x), part) : scalarOf(at + 1);
          part = addScalars(multiplyScalars(scalarFromNumber(x), part), coefficient);
          commitments.unshift(multiplyBase(coefficient));
        }
        expect(() => commitmentAt(commitments, x)).toThrow(coded('POINT_IDENTITY'));
        expect(verifyPart(part, x, commitments)).toBe(false);
      }
    });
  });

  it('combine dealers of whom only some cancel', () => {
    // The weights of 1, 2 and 3 are 3, −3 and 1.
    const dealt = [pointOf(1), pointOf(1), pointOf(2)].map((point, at) => ({ index: at + 1, commitments: [point] }));
    expect(combineCommitments(dealt)).toEqual([pointOf(2)]);
  });

  it('give the same combination for 50 scattered dealers, whose weights exceed the group order', () => {
    const indexes = Array.from({ length: 50 }, (_, at) => 1 + ((at * at) % 251));
    const { byIndex, denominator } = weightsAtZero(indexes);
    expect(denominator).toBeGreaterThan(2n ** 253n);
    const expected = indexes.map((each) => multiplyPoint(byIndex.get(each)!, pointOf(each))).reduce(addPoints);
    expect(combineCommitments(indexes.map((each) => ({ index: each, commitments: [pointOf(each)] })))).toEqual([
      expected,
    ]);
  });
});
