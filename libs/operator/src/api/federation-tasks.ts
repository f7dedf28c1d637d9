/** Which decisions outside cases wait for a guardian. The admin app's badges and the node's messages both use it. */
import type { ClosedItem } from './erasures.js';
import type { TermsProposalView, WindingDownView } from './federation.js';
import type { ReshareView } from './reshares.js';

export type ReshareDecision = Pick<
  ReshareView,
  'dispute' | 'settlements' | 'question' | 'stage' | 'isAgreed' | 'isCalledOff'
>;

/** Whether a reshare is waiting for a decision by this guardian's operator. */
export function isReshareWaitingFor(view: ReshareDecision, self: number | null): boolean {
  const { dispute, settlements, question, stage, isAgreed, isCalledOff } = view;
  if (dispute !== null) return settlements.every(({ index }) => index !== self);
  return question !== null || (stage === 'proposed' && !isAgreed && !isCalledOff);
}

/** The proposals that a guardian could still sign. It signs at most one of each number. */
export function listUnsignedTerms(terms: readonly TermsProposalView[], self: number): readonly TermsProposalView[] {
  const signed = new Set(terms.filter(({ signedBy }) => signedBy.includes(self)).map(({ number }) => number));
  return terms.filter(({ isPossible, number }) => isPossible && !signed.has(number));
}

/** Whether others have declared that the federation winds down, and still need this guardian. */
export const isWindingDownAsked = (ending: WindingDownView | null): boolean =>
  ending?.inForceSince === null && ending.declaredBy.length > 0 && !ending.declaredHere;

/** Whether this guardian could sign for one of an item's closed versions. Missing copies delay only the erasure itself. */
export const isErasureWaitingFor = ({ versions }: ClosedItem, self: number): boolean =>
  versions.some(
    ({ isAgreed, signedBy, obstacles }) =>
      !isAgreed && !signedBy.includes(self) && obstacles.every((obstacle) => obstacle === 'copies'),
  );
