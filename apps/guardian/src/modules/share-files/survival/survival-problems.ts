import { defineProblems } from '../../../platform/problem/index.js';

export const survivalProblem = defineProblems({
  /** The old share files may be the last that open some backups. The request did not accept that, or is for another epoch. */
  OLD_FILES_NEEDED: 409,
  /** An old scheduled share file or an old database could not be deleted. */
  OLD_FILES_REMAIN: 409,
  /** The former machine's newer files are not the ones that the admin was shown. Nothing was deleted. */
  NEWER_FILES_CHANGED: 409,
});
