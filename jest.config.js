import { ROOT } from './scripts/processes.mjs';
import { SOURCE_FOLDERS, specPattern } from './scripts/test/projects.mjs';

/**
 * Test kinds by suffix: `.spec.ts` starts no node and opens no database, `.integration.spec.ts` has a real database,
 * `.e2e.spec.ts` nodes that listen on loopback, `.browser.spec.ts` a real browser. A slow file names its tier in its first line.
 *
 * Files run outside Jest's VM, and those of one worker share their modules: a file leaves globals as it found them.
 * The runner builds what the specs need and sets up their environment, so `npx jest FILE` needs no wrapper.
 */
const support = (name) => `<rootDir>/test/support/${name}.mjs`;

const project = (displayName, { setupFiles = [], ...rest } = {}) => ({
  displayName,
  roots: SOURCE_FOLDERS.map((folder) => `<rootDir>/${folder}`),
  testRegex: specPattern(displayName, ROOT).source,
  runner: support('runner'),
  cacheDirectory: '<rootDir>/node_modules/.cache/jest',
  // Jest itself compiles only the files that a coverage report lists although no test loaded them.
  transform: { '\\.ts$': support('coverage-transformer') },
  coveragePathIgnorePatterns: [
    '(?<!\\.ts)$',
    '\\.(spec|fixture|d)\\.ts$',
    '/src/(generated|testing)/',
    '<rootDir>/(test|libs/testing)/',
  ],
  modulePathIgnorePatterns: ['/dist/'],
  watchPathIgnorePatterns: ['/src/generated/'],
  setupFiles: [support(displayName === 'portable' ? 'load-browser-sources' : 'load-sources'), ...setupFiles],
  ...rest,
});

export default {
  reporters: [support('reporter')],
  coverageReporters: [['text', { skipEmpty: true }], 'lcov'],
  testSequencer: support('sequencer'),
  projects: [
    project('unit', { setupFiles: [support('argon2-light')] }),
    project('crypto', { setupFiles: [support('argon2-memoized')] }),
    // The browser half of the crypto package, under the same tests and vectors as the server half.
    project('portable'),
    project('integration', { setupFiles: [support('argon2-light')] }),
    project('e2e', { setupFiles: [support('argon2-light')] }),
    project('browser', {
      setupFiles: [support('argon2-light')],
      setupFilesAfterEnv: ['<rootDir>/test/browser/harness/matchers.ts'],
    }),
    // With real Fedimint guardians, and Argon2id at its real cost, which the Rust crate cannot lower.
    project('fedimint', { setupFilesAfterEnv: ['<rootDir>/test/browser/harness/matchers.ts'] }),
  ],
};
