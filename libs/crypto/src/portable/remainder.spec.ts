import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { foldedRemainder } from './remainder.js';

const P = 2n ** 255n - 19n;

describe('foldedRemainder', () => {
  it('equals the remainder operator around every boundary', () => {
    for (const base of [0n, P, 2n * P, 2n ** 256n, P * P, 2n ** 510n, P ** 3n])
      for (let offset = -40n; offset <= 40n; offset++)
        for (const value of [base + offset, -base + offset]) expect(foldedRemainder(value, P)).toBe(value % P);
  });

  it('equals it for any value and modulus', () => {
    const expectEqual = (value: bigint, modulus: bigint) =>
      expect(foldedRemainder(value, modulus)).toBe(value % modulus);
    fc.assert(fc.property(fc.bigInt(-(2n ** 800n), 2n ** 800n), fc.constantFrom(P, P + 2n, 7n), expectEqual));
  });
});
