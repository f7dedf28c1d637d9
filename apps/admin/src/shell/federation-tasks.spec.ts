import { describe, expect, it } from '@jest/globals';
import type { FederationStatus, ReshareView, TermsProposalView } from '@wardkeep/operator';
import { countFederationTasks } from './federation-tasks.js';

const statusOf = (changes: object = {}) =>
  ({
    self: 1,
    config: { guardians: [{ index: 1, self: true }] },
    windingDown: null,
    ...changes,
  }) as unknown as FederationStatus;
const termsOf = (number: number, signedBy: number[], isPossible = true) =>
  ({ number, signedBy, isPossible }) as unknown as TermsProposalView;
const reshareOf = (isAgreed: boolean) =>
  ({ stage: 'proposed', isAgreed, leaving: [], dispute: null, question: null }) as unknown as ReshareView;

describe('when the navigation counts pending federation tasks', () => {
  it('counts a reshare until this guardian agrees', () => {
    expect([false, true].map((isAgreed) => countFederationTasks(statusOf(), [reshareOf(isAgreed)], []))).toEqual([
      1, 0,
    ]);
  });

  it('counts only terms that this guardian can still sign', () => {
    const terms = [termsOf(1, [1]), termsOf(1, [2]), termsOf(2, [2], false), termsOf(3, [2])];
    expect(countFederationTasks(statusOf(), [], terms)).toBe(1);
    expect(countFederationTasks(statusOf({ config: { guardians: [] } }), [], terms)).toBe(0);
  });

  it("counts another guardian's winding-down declaration until this one signs or it is in force", () => {
    const wish = { declaredBy: [2], declaredHere: false, inForceSince: null };
    const states = [wish, { ...wish, declaredBy: [] }, { ...wish, declaredHere: true }, { ...wish, inForceSince: 1 }];
    expect(states.map((windingDown) => countFederationTasks(statusOf({ windingDown }), [], []))).toEqual([1, 0, 0, 0]);
  });
});
