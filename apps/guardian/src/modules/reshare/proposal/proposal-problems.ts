// HTTP statuses for the rejections of `proposalDecision` and `successorDecision`.
import { defineProblems } from '../../../platform/problem/index.js';

export const proposalProblem = defineProblems<
  'PROPOSAL_INVALID' | 'RESHARE_OVER' | 'RESHARE_PENDING' | 'RESHARES_TOO_MANY'
>({
  /** The proposal changes the terms, makes the federation a trial, or has an invalid epoch or guardian index. */
  PROPOSAL_INVALID: 422,
  /** The reshare's deadline has passed, or a later reshare to the same epoch was aborted. */
  RESHARE_OVER: 409,
  /** Another reshare is in progress. */
  RESHARE_PENDING: 409,
  /** The guardian has reached its daily limit of reshare proposals. */
  RESHARES_TOO_MANY: 429,
});
