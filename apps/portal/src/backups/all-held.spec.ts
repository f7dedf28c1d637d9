import { describe, expect, it } from '@jest/globals';
import { areAllHeld } from './all-held.js';

describe('when the page decides whether to reassure an owner whose guardians have changed', () => {
  it('reassures her only if a check-up found no under-replicated backup', () => {
    expect(areAllHeld([{ isUnderHeld: false }, { isUnderHeld: false }])).toBe(true);
    expect(areAllHeld([{ isUnderHeld: false }, { isUnderHeld: true }])).toBe(false);
    expect(areAllHeld(undefined)).toBe(false);
  });
});
