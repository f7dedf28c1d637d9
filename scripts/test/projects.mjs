import { ROOT } from '../processes.mjs';
import { listFiles } from '../stamp.mjs';

const UNIT = /(?<!\.(integration|e2e|browser|fedimint))\.spec\.ts$/;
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
const hasRealCost = (path) => REAL_COST.some((beginning) => path.startsWith(beginning));
const PORTABLE =
  /^(libs\/crypto\/src\/[^/]+|test\/vectors\/(crypto-formats|enrolment|rfc(8032|9106|9180|9497)))\.spec\.ts$/;

/**
 * The spec files of each project of jest.config.js. `portable` repeats some of `crypto`; all others are disjoint.
 * @type {Readonly<Record<string, (path: string) => boolean>>}
 */
export const PROJECTS = Object.freeze({
  unit: (path) => UNIT.test(path) && !hasRealCost(path),
  crypto: (path) => UNIT.test(path) && hasRealCost(path),
  portable: (path) => PORTABLE.test(path),
  integration: (path) => path.endsWith('.integration.spec.ts'),
  e2e: (path) => path.endsWith('.e2e.spec.ts'),
  browser: (path) => path.endsWith('.browser.spec.ts'),
  fedimint: (path) => path.endsWith('.fedimint.spec.ts'),
});

/** @returns {string[]} every spec file of the checkout, relative to its root */
export const listSpecs = () => listFiles(ROOT, ['libs', 'apps', 'test', 'scripts'], /\.(spec|test)\.[cm]?[jt]sx?$/);
