import { readFileSync } from 'node:fs';

/**
 * Whether a test has cut the network between two nodes.
 *
 * @param {string} file holds the public ports of one side, and is absent while nothing is cut
 * @param {string} from public port of the caller
 * @param {string} to port that it calls
 */
export function isLinkCut(file, from, to) {
  let side;
  try {
    side = readFileSync(file, 'utf8').split(' ');
  } catch (error) {
    if (error.code === 'ENOENT') return false;
    throw error;
  }
  return side.includes(from) !== side.includes(to);
}
