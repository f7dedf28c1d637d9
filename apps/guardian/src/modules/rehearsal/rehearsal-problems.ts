import { defineProblems } from '../../platform/problem/index.js';

export const rehearsalProblem = defineProblems({
  /** Another rehearsal has used this attempt number. */
  REHEARSAL_CONFLICT: 409,
  /** The version's wrong guesses are used up. A recovery has its own. */
  REHEARSALS_USED_UP: 409,
  /** The owner key has used its quota of rehearsals for this backup. */
  REHEARSALS_TOO_MANY: 409,
});
