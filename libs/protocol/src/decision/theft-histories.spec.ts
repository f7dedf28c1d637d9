// @tier full
import { describe, expect, it } from '@jest/globals';
import { CLAIMANTS, searchThefts, THEFT_BEGINNINGS } from './theft-histories.fixture.js';

describe.each(CLAIMANTS)('every short history of a theft, with %s as the claimant,', (claimant) => {
  it.each(THEFT_BEGINNINGS.map((each) => [each]))('keeps the promises through four events after %j', (beginning) => {
    const { count, failures } = searchThefts(claimant, beginning, 4);
    expect(failures.slice(0, 5)).toEqual([]);
    expect(count).toBeGreaterThan(5 ** 4);
  });
});

it.each([
  ['her own delay is cancelled', 'owner', 0, /^override for her, wait → a1: expected 67, got 65/],
  ['the thief inherits', 'thief', 1, /override for heirs → a1: expected a refusal/],
] as const)('finds that, with the overrides of earlier releases, %s', (_, claimant, beginning, failure) => {
  expect(searchThefts(claimant, THEFT_BEGINNINGS[beginning]!, 2, false).failures).toContainEqual(
    expect.stringMatching(failure),
  );
});
