import { describe, expect, it } from '@jest/globals';
import { areAllHeld } from './all-held.js';

describe('when the page decides whether to reassure an owner whose guardians have changed', () => {
  it('does so only if a check-up has found every backup with every guardian', () => {
    expect(areAllHeld([{ isUnderHeld: false }, { isUnderHeld: false }])).toBe(true);
    expect(areAllHeld([{ isUnderHeld: false }, { isUnderHeld: true }])).toBe(false);
    expect(areAllHeld(undefined)).toBe(false);
  });
});
