// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { combineCommitments, commitmentAt, commitmentsAt } from '../feldman.js';
import {
  addPoints,
  multiplyBase,
  multiplyPoint,
  parsePoint,
  randomScalar,
  scalarFromNumber,
  subtractScalars,
} from '../group.js';
import { weightsAtZero } from '../lagrange.js';
import { cryptoReady, readyCurve } from '../ready.js';
import { derivedRng } from '../rng.js';
import { fromBigInt, multiply, P, square, toBigInt, type FieldElement } from './field.js';
import { addPublic, decodePublic, encodePublic, requireNonIdentity, sumMultiples } from './point.js';

const IDENTITY_ERROR = expect.objectContaining({ code: 'POINT_IDENTITY' });
const pointOf = (seed: number) => multiplyBase(randomScalar(derivedRng(new Uint8Array(32), String(seed))));
const point = fc.integer().map(pointOf);
const index = fc.integer({ min: 1, max: 255 });

describe('field arithmetic in doubles', () => {
  const MAX = 2 ** 24;
  const valueOf = (limbs: readonly number[]) => limbs.reduceRight((sum, limb) => (sum << 22n) + BigInt(limb), 0n);
  const ranges = [
    [-MAX, MAX],
    [MAX - 3, MAX],
    [-MAX, 3 - MAX],
    [-1, 1],
  ] as const;
  const element = fc
    .oneof(...ranges.map(([min, max]) => fc.array(fc.integer({ min, max }), { minLength: 12, maxLength: 12 })))
    .map((limbs) => limbs as unknown as FieldElement);

  it('multiplies and squares exactly up to the largest allowed limbs, and returns small ones', () => {
    fc.assert(
      fc.property(element, element, (a, b) => {
        const product = multiply(a, b);
        expect(toBigInt(product)).toBe((((valueOf(a) * valueOf(b)) % P) + P) % P);
        expect([square(a), square(a, 2)].map(toBigInt)).toEqual([valueOf(a) ** 2n % P, valueOf(a) ** 4n % P]);
        expect(Math.max(...[...product, ...square(a)].map(Math.abs))).toBeLessThanOrEqual(2 ** 22);
      }),
      { numRuns: 500 },
    );
  });

  it('reduces values around p', () => {
    const values = [0n, P - 1n, P, P + 1n, 2n ** 264n - 1n];
    expect(values.map((each) => toBigInt(fromBigInt(each)))).toEqual(values.map((each) => each % P));
  });
});

describe('public points, compared with the curve library', () => {
  beforeAll(cryptoReady);

  it('add and double alike', () => {
    fc.assert(
      fc.property(point, point, (a, b) => {
        for (const other of [a, b])
          expect(encodePublic(addPublic(decodePublic(a), decodePublic(other)))).toEqual(addPoints(a, other));
      }),
      { numRuns: 40 },
    );
  });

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
    expect(valid.map((each) => encodePublic(decodePublic(each)))).toEqual(valid);
  });

  it('recognise the identity with x = 0 and with y = 0', () => {
    const seen = new Set<string>();
    for (let seed = 0; seed < 32; seed++) {
      const [a, b] = [pointOf(seed), pointOf(seed + 100)];
      const sum = sumMultiples([1n, 1n, -1n], [a, b, addPoints(a, b)].map(decodePublic));
      expect(() => requireNonIdentity(sum)).toThrow(IDENTITY_ERROR);
      expect(() => encodePublic(sum)).toThrow(IDENTITY_ERROR);
      seen.add(toBigInt(sum.x) === 0n ? 'x' : 'y');
    }
    expect(seen.size).toBe(2);
  });

  it('give the same public shares', () => {
    fc.assert(
      fc.property(fc.array(point, { minLength: 1, maxLength: 8 }), index, (points, x) => {
        const expected = points.reduceRight((sum, each) => addPoints(multiplyPoint(scalarFromNumber(x), sum), each));
        expect([commitmentAt(points, x), commitmentsAt(points)(x)]).toEqual([expected, expected]);
      }),
      { numRuns: 15 },
    );
  });

  it('reject commitments that cancel halfway, as earlier releases do', () => {
    const last = pointOf(1);
    const cancelling = multiplyPoint(subtractScalars(scalarFromNumber(0), scalarFromNumber(5)), last);
    expect(() => commitmentAt([pointOf(2), cancelling, last], 5)).toThrow(IDENTITY_ERROR);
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
