import {
  type FederationStatus,
  isWindingDownAsked,
  listUnsignedTerms,
  type ReshareView,
  type TermsProposalView,
} from '@wardkeep/operator';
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
  return asked + listUnsignedTerms(terms, self).length + Number(isWindingDownAsked(status.windingDown));
}
