import { defineProblems } from '../../platform/problem/index.js';

export const shareFileProblem = defineProblems({
  /** The confirmed download is not this node's latest. Download the share file again. */
  DOWNLOAD_SUPERSEDED: 409,
});
