import { defineProblems } from '../../../platform/problem/index.js';

export const uploadProblem = defineProblems({
  /** The restore was cancelled, its setup code was replaced, or the node was stopped. Nothing was changed. */
  RESTORE_CANCELLED: 409,
  /** The token belongs to no upload, for example because the node has restarted. */
  RESTORE_NOT_FOUND: 404,
  /** A browser can restore only onto a node that has no federation, and has no operator or is in its first run. */
  RESTORE_NOT_FRESH: 409,
  /** The node is being restored from an uploaded share file. */
  RESTORE_RUNNING: 503,
  /** The next piece of the share file did not arrive in time. Nothing was changed. */
  RESTORE_STALLED: 409,
});

export const notFresh = (): Error =>
  uploadProblem('RESTORE_NOT_FRESH', 'node has an operator or a federation: stop it and run wardkeep guardian restore');

export const codeReplaced = (): Error =>
  uploadProblem('RESTORE_CANCELLED', 'the setup code of this restore was replaced: start again with the new one');

export const restoreRunning = (): Error =>
  uploadProblem('RESTORE_RUNNING', 'node is being restored from a share file', { retryAfter: 5 });
