import { describe, expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import { firstAttempt, nextAttempt } from './attempt.js';

describe('when the client chooses an attempt number', () => {
  const size = FederationSize.of(5, 3, 3);
  const reported = (...numbers: number[]) => new Map(numbers.map((number, at) => [parseGuardianIndex(at + 1), number]));

  it("starts after the honest guardians' counter, even if fewer than t guardians lie", () => {
    expect(firstAttempt(reported(), size)).toBe(1);
    expect(firstAttempt(reported(2, 2, 2, 2, 2), size)).toBe(3);
    expect(firstAttempt(reported(2, 2, 2, 9, 9), size)).toBe(3);
    expect(firstAttempt(reported(2, 2, 2, 0, 0), size)).toBe(3);
    expect(firstAttempt(reported(2, 2, 9), size)).toBe(3);
  });

  it('starts at the same number regardless of which guardians lie', () => {
    expect(firstAttempt(reported(2, 9, 9, 2, 2), size)).toBe(3);
    expect(firstAttempt(reported(0, 2, 0, 2, 2), size)).toBe(3);
  });

  it('continues with the lowest number that q guardians have not spent', () => {
    expect(nextAttempt(reported(3, 1, 1, 9), size)).toBe(4);
    expect(nextAttempt(reported(3, 1, 1, 1), size)).toBe(2);
    expect(nextAttempt(reported(3, 1), size)).toBeNull();
  });
});
