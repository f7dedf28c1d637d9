import { beforeAll, describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { addScalars, invertScalar, multiplyScalars, scalarFromNumber, subtractScalars } from './group.js';
import { weightsAtZero } from './lagrange.js';
import { cryptoReady } from './ready.js';

const indexes = fc.uniqueArray(fc.integer({ min: 1, max: 255 }), { minLength: 1, maxLength: 4 });

describe('Lagrange coefficients at zero', () => {
  beforeAll(cryptoReady);

  it('are 1 for one index, and sum to 1 for many', () => {
    expect(weightsAtZero([7]).byIndex.get(7)).toEqual(scalarFromNumber(1));
    const sum = [...weightsAtZero([1, 50, 255]).byIndex.values()].reduce(addScalars);
    expect(sum).toEqual(scalarFromNumber(1));
  });

  it.each([
    [[1, 2, 3], [3n, -3n, 1n], 1n],
    [[3, 1, 2], [1n, 3n, -3n], 1n],
    [[1, 3, 5], [15n, -10n, 3n], 8n],
  ])('of %j are small fractions', (some, numerators, denominator) => {
    expect(weightsAtZero(some)).toMatchObject({ numerators, denominator });
  });

  it('are the same as scalars and as fractions', async () => {
    const scalarOf = (value: bigint) => {
      const digits = [...(value < 0n ? -value : value).toString()];
      const ten = scalarFromNumber(10);
      const size = digits.reduce(
        (sum, digit) => addScalars(multiplyScalars(sum, ten), scalarFromNumber(Number(digit))),
        scalarFromNumber(0),
      );
      return value < 0n ? subtractScalars(scalarFromNumber(0), size) : size;
    };
    await fc.assert(
      fc.property(indexes, (some) => {
        const { byIndex, numerators, denominator } = weightsAtZero(some);
        const one = invertScalar(scalarOf(denominator));
        expect([...byIndex.values()]).toEqual(numerators.map((each) => multiplyScalars(scalarOf(each), one)));
      }),
      { numRuns: 50 },
    );
  });
});
