import { ROOT } from '../processes.mjs';
import { listFiles } from '../stamp.mjs';

/** Unit tests of the cryptography and of frozen data, which need Argon2id at its real cost. */
const REAL_COST = [
  'libs/crypto/',
  'libs/protocol/src/encryption/',
  'libs/client/src/owner/phrase-check.',
  'apps/guardian/src/platform/keystore/',
  'apps/guardian/src/modules/auth/password.',
  'test/vectors/',
  'test/compatibility/',
];
const literal = (text) => text.replace(/[^\w/-]/g, '\\$&');
const HAS_REAL_COST = REAL_COST.map(literal).join('|');
const UNIT = String.raw`.*(?<!\.(integration|e2e|browser|fedimint))`;

/** Regular expressions for the path of each project's specs, up to `.spec.ts`. `portable` repeats some of `crypto`; all others are disjoint. */
const STEMS = {
  unit: `(?!${HAS_REAL_COST})${UNIT}`,
  crypto: `(?=${HAS_REAL_COST})${UNIT}`,
  portable: '(libs/crypto/src/[^/]+|test/vectors/(crypto-formats|enrolment|rfc(8032|9106|9180|9497)))',
  integration: String.raw`.*\.integration`,
  e2e: String.raw`.*\.e2e`,
  browser: String.raw`.*\.browser`,
  fedimint: String.raw`.*\.fedimint`,
};

/**
 * @param {string} project its name in jest.config.js
 * @param {string} [root] the beginning of absolute paths
 * @returns {RegExp} matches the project's specs, also one that is created while Jest watches
 */
export const specPattern = (project, root = '') =>
  new RegExp(String.raw`^${literal(root)}${STEMS[project]}\.spec\.ts$`);

/**
 * Tells for each project of jest.config.js whether a path, relative to the root, is one of its specs.
 * @type {Readonly<Record<string, (path: string) => boolean>>}
 */
export const PROJECTS = Object.freeze(
  Object.fromEntries(Object.keys(STEMS).map((project) => [project, (path) => specPattern(project).test(path)])),
);

export const SOURCE_FOLDERS = ['libs', 'apps', 'test', 'scripts'];

/** @returns {string[]} every spec file of the checkout, relative to its root */
export const listSpecs = () => listFiles(ROOT, SOURCE_FOLDERS, /\.(spec|test)\.[cm]?[jt]sx?$/);
