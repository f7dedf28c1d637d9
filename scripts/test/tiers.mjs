/** The tiers in the order in which they run: `npm test`, then `.ci/run`, then `npm run test:full`. */
export const TIERS = Object.freeze(['quick', 'ci', 'full']);

/** The files of each tier, each by the beginning of its path. */
export const LISTED = Object.freeze({ quick: ['test/e2e/quick-start.'], ci: [], full: ['test/browser/'] });

/**
 * Finds the tiers that claim a spec file. An unlisted unit or integration spec is quick; all others must be listed.
 * @param {string} path relative to the root
 * @returns {string[]} exactly one tier, unless the lists are wrong
 */
export function tiersOf(path) {
  const tiers = TIERS.filter((tier) => LISTED[tier].some((beginning) => path.startsWith(beginning)));
  return tiers.length > 0 || /\.(e2e|browser)\.spec\./.test(path) ? tiers : ['quick'];
}
