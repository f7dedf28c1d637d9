import { defineProblems } from '../../platform/problem/index.js';

export const memberProblem = defineProblems({
  /** The guardian's member list has the maximum number of people. */
  MEMBER_LIST_FULL: 409,
  /** The guardian's member list has nobody with this id. */
  MEMBER_NOT_FOUND: 404,
  /** The text is not one valid phone number with its country code. */
  PHONE_INVALID: 422,
});
