import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../processes.mjs';
import { PROJECTS } from './projects.mjs';

/** The tiers in the order in which they run: `npm test`, then `.ci/run`, then `npm run test:full`. */
export const TIERS = Object.freeze(['quick', 'ci', 'full']);

/** Any comment that tries to name a tier, so that a misplaced or misspelled one is refused rather than ignored. */
const TIER_COMMENT = /^[ /*]+@tier\b/gm;

/**
 * Reads the tier that a spec names in its first line, such as `// @tier ci`. A unit or integration spec without that line is quick.
 * @param {string} path relative to the root
 * @param {string} [source] the file's content
 * @returns {string} one of {@link TIERS}
 * @throws if the line is malformed or repeated, or missing from an end-to-end or browser spec
 */
export function tierOf(path, source = readFileSync(join(ROOT, path), 'utf8')) {
  const comments = source.match(TIER_COMMENT) ?? [];
  if (comments.length === 0 && !['e2e', 'browser', 'fedimint'].some((name) => PROJECTS[name](path))) return 'quick';
  const tier = /^\/\/ @tier (\w+)\r?\n/.exec(source)?.[1];
  if (comments.length === 1 && TIERS.includes(tier)) return tier;
  throw new Error(`${path} must name one tier, in its first line: // @tier ${TIERS.join('|')}`);
}
