import type { FederationStatus, ReshareView, TermsProposalView } from '@wardkeep/protocol/internal';
import { findSelf } from '../modules/federation/find-self.js';
import { hasSay, isWaitingFor } from '../modules/reshare/reshare-progress.js';

/** Counts the reshares, changes of terms and declarations of winding down that await this guardian's decision. */
export function countFederationTasks(
  status: FederationStatus,
  reshares: readonly ReshareView[],
  terms: readonly TermsProposalView[],
): number {
  const asked = reshares.filter((each) => hasSay(each, status) && isWaitingFor(each, status.self)).length;
  const self = findSelf(status.config)?.index;
  if (self === undefined) return asked;
  // A guardian signs at most one proposal of each number.
  const signed = new Set(terms.filter(({ signedBy }) => signedBy.includes(self)).map(({ number }) => number));
  const unsigned = terms.filter(({ isPossible, number }) => isPossible && !signed.has(number)).length;
  const { windingDown: ending } = status;
  const isEnding = ending?.inForceSince === null && ending.declaredBy.length > 0 && !ending.declaredHere;
  return asked + unsigned + Number(isEnding);
}
