import { defineProblems } from '../../../platform/problem/index.js';

export const ceremonyProblem = defineProblems({
  /** The node already belongs to a federation. */
  ALREADY_SEALED: 409,
  /** The node has already signed another config. Abandon that one first. */
  ALREADY_SIGNED: 409,
  /** A guardian in the config has not announced a URL. */
  ANNOUNCEMENT_MISSING: 422,
  /** The proposed config does not contain this node's card or keys. */
  CARD_NOT_INCLUDED: 422,
  /** The proposed config contains an outdated card of this node. */
  CARD_REPLACED: 409,
  /** The connectivity check between the proposed guardians failed; see `failures`. */
  PREFLIGHT_FAILED: 409,
  /** The node has no proposed config with this id, or has it with another home. */
  PROPOSAL_NOT_FOUND: 404,
});
