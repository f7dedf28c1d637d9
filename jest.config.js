/**
 * Test kinds by suffix: `.spec.ts` has no I/O, `.integration.spec.ts` a real database, `.e2e.spec.ts` real node processes,
 * `.browser.spec.ts` a real browser. `scripts/test/suites.mjs` says which command runs which.
 *
 * Files run outside Jest's VM, and those of one worker share their modules: a file leaves globals as it found them.
 */
const support = (name) => `<rootDir>/test/support/${name}.mjs`;

const project = (displayName, testMatch, { setupFiles = [], ...rest } = {}) => ({
  displayName,
  testMatch: testMatch.map((glob) => `<rootDir>/${glob}`),
  runner: support('runner'),
  cacheDirectory: '<rootDir>/node_modules/.cache/jest',
  transform: {},
  modulePathIgnorePatterns: ['/dist/'],
  setupFiles: [support(displayName === 'portable' ? 'load-browser-sources' : 'load-sources'), ...setupFiles],
  ...rest,
});

export default {
  reporters: [support('reporter')],
  testSequencer: support('sequencer'),
  projects: [
    project('unit', ['{libs,apps,test}/**/*.spec.ts'], {
      setupFiles: [support('argon2-memoized')],
      testPathIgnorePatterns: ['/node_modules/', '\\.(integration|e2e|browser)\\.spec\\.ts$'],
    }),
    // The browser half of the crypto package, under the same tests and vectors as the server half.
    project('portable', [
      'libs/crypto/src/*.spec.ts',
      'test/vectors/{crypto-formats,enrolment,rfc8032,rfc9106,rfc9180,rfc9497}.spec.ts',
    ]),
    project('integration', ['{libs,apps,test}/**/*.integration.spec.ts'], {
      setupFiles: [support('argon2-light')],
      globalSetup: support('start-postgres'),
      globalTeardown: support('stop-postgres'),
    }),
    project('e2e', ['test/**/*.e2e.spec.ts'], {
      setupFiles: [support('argon2-light')],
      globalSetup: support('set-up-e2e'),
    }),
    project('browser', ['test/**/*.browser.spec.ts'], {
      setupFiles: [support('argon2-light')],
      setupFilesAfterEnv: ['<rootDir>/test/browser/harness/matchers.ts'],
      globalSetup: '<rootDir>/test/browser/harness/global-setup.mjs',
    }),
  ],
};
