import { beforeAll, describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import {
  combineCommitments,
  combineParts,
  commitmentAt,
  shareScalar,
  verifyPart,
  type ScalarSharing,
} from './feldman.js';
import {
  addPoints,
  addScalars,
  multiplyBase,
  multiplyPoint,
  multiplyScalars,
  randomScalar,
  scalarFromNumber,
  subtractScalars,
  type ScalarBytes,
} from './group.js';
import { weightsAtZero } from './lagrange.js';
import { systemRng } from './rng.js';
import { cryptoReady } from './ready.js';
import { coded } from './testing/coded.js';

const holders = fc
  .uniqueArray(fc.integer({ min: 1, max: 255 }), { minLength: 1, maxLength: 7 })
  .chain((indexes) => fc.tuple(fc.constant(indexes), fc.integer({ min: 1, max: indexes.length })));

function pick(sharing: ScalarSharing, indexes: readonly number[]): { index: number; part: ScalarBytes }[] {
  return indexes.map((index) => ({ index, part: sharing.parts.get(index)! }));
}

describe('Feldman sharing', () => {
  beforeAll(cryptoReady);

  it('any t shares reconstruct the secret, t − 1 do not, and each share verifies', async () => {
    await fc.assert(
      fc.property(holders, ([indexes, threshold]) => {
        const secret = randomScalar(systemRng);
        const sharing = shareScalar(secret, threshold, indexes, systemRng);
        expect(sharing.commitments).toHaveLength(threshold);
        expect(sharing.commitments[0]).toEqual(multiplyBase(secret));
        const chosen = indexes.toReversed().slice(0, threshold);
        expect(combineParts(pick(sharing, chosen))).toEqual(secret);
        if (threshold > 1) expect(combineParts(pick(sharing, chosen.slice(1)))).not.toEqual(secret);
        for (const { index, part } of pick(sharing, indexes)) {
          expect(verifyPart(part, index, sharing.commitments)).toBe(true);
          expect(commitmentAt(sharing.commitments, index)).toEqual(multiplyBase(part));
        }
      }),
      { numRuns: 25 },
    );
  });

  it('rejects a share that is altered, swapped, zero, or from another sharing', () => {
    const secret = randomScalar(systemRng);
    const sharing = shareScalar(secret, 2, [1, 2, 200], systemRng);
    const other = shareScalar(secret, 2, [1, 2, 200], systemRng);
    const part = sharing.parts.get(2)!;
    expect(verifyPart(addScalars(part, scalarFromNumber(1)), 2, sharing.commitments)).toBe(false);
    expect(verifyPart(part, 200, sharing.commitments)).toBe(false);
    expect(verifyPart(scalarFromNumber(0), 2, sharing.commitments)).toBe(false);
    expect(verifyPart(other.parts.get(2)!, 2, sharing.commitments)).toBe(false);
    // Parts of two sharings of one secret do not combine: a former guardian's part adds nothing to new ones.
    const mixed = [...pick(sharing, [1]), ...pick(other, [2])];
    expect(combineParts(mixed)).not.toEqual(secret);
  });

  it('rejects commitments that cancel out at an index', () => {
    const x = randomScalar(systemRng);
    const minus = subtractScalars(scalarFromNumber(0), x);
    // f(X) = 3x − xX is zero at 3.
    const commitments = [multiplyBase(multiplyScalars(x, scalarFromNumber(3))), multiplyBase(minus)];
    expect(() => commitmentAt(commitments, 3)).toThrow(coded('POINT_IDENTITY'));
    expect(verifyPart(x, 3, commitments)).toBe(false);
  });

  it("combines dealers' commitments so that the combined share verifies, for any dealer indexes", async () => {
    await fc.assert(
      fc.property(
        holders,
        fc.integer({ min: 1, max: 4 }),
        fc.integer({ min: 1, max: 255 }),
        (holder, length, index) => {
          const [indexes] = holder;
          const dealt = indexes.map((dealer) => {
            const recipients = [...new Set([index, 1, 2, 3, 4])];
            return { index: dealer, ...shareScalar(randomScalar(systemRng), length, recipients, systemRng) };
          });
          const part = combineParts(dealt.map((each) => ({ index: each.index, part: each.parts.get(index)! })));
          const commitments = combineCommitments(dealt);
          expect(commitments).toHaveLength(length);
          expect(verifyPart(part, index, commitments)).toBe(true);
          // The reference: each weighted by itself.
          const weights = weightsAtZero(indexes).byIndex;
          const products = dealt.map((each) => multiplyPoint(weights.get(each.index)!, each.commitments[0]!));
          expect(commitments[0]).toEqual(products.reduce(addPoints));
        },
      ),
      { numRuns: 25 },
    );
  });

  it("tolerates dealers' commitments that cancel out, and rejects lists of unequal length", () => {
    const [a, b] = [multiplyBase(scalarFromNumber(5)), multiplyBase(scalarFromNumber(7))];
    // λ is 3, −3 and 1.
    const dealt = [a, a, b].map((point, at) => ({ index: at + 1, commitments: [point] }));
    expect(combineCommitments(dealt)).toEqual([b]);
    const [first, second] = dealt;
    const all = [first!, second!, { index: 3, commitments: [a, a] }];
    expect(() => combineCommitments(all)).toThrow(coded('PARAMETER_INVALID'));
  });

  it.each([[[]], [[0]], [[256]], [[1.5]], [[3, 3]]])('throws INDEX_INVALID for indexes %j', (indexes) => {
    const one = scalarFromNumber(1);
    expect(() => weightsAtZero(indexes)).toThrow(coded('INDEX_INVALID'));
    expect(() => combineCommitments(indexes.map((index) => ({ index, commitments: [] })))).toThrow(
      coded('INDEX_INVALID'),
    );
    expect(() => shareScalar(one, 1, indexes, systemRng)).toThrow(coded('INDEX_INVALID'));
    expect(() => combineParts(indexes.map((index) => ({ index, part: one })))).toThrow(coded('INDEX_INVALID'));
  });

  it('throws INDEX_INVALID for index 0, and PARAMETER_INVALID for an empty commitment list', () => {
    const base = multiplyBase(scalarFromNumber(1));
    expect(() => verifyPart(scalarFromNumber(1), 0, [base])).toThrow(coded('INDEX_INVALID'));
    expect(() => commitmentAt([], 1)).toThrow(coded('PARAMETER_INVALID'));
  });

  it.each([0, 3, 1.5])('throws PARAMETER_INVALID for a threshold of %d with two shares', (threshold) => {
    expect(() => shareScalar(scalarFromNumber(1), threshold, [1, 2], systemRng)).toThrow(coded('PARAMETER_INVALID'));
  });
});
