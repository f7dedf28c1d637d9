import { SWC_OPTIONS } from '../support/swc-options.mjs';

/**
 * Stryker measures coverage through Jest's own VM runner, with unit and integration tests in one project; the command says which
 * files. PostgreSQL is left out, as the same tests run on SQLite.
 */
export default {
  rootDir: '../..',
  testEnvironment: 'node',
  // These cover nearly every line of their folder, so they would add minutes to each surviving mutant.
  testPathIgnorePatterns: ['/owner/(long-)?histories\\.spec'],
  testTimeout: 120_000,
  extensionsToTreatAsEsm: ['.ts'],
  transform: { '^.+\\.ts$': ['@swc/jest', SWC_OPTIONS] },
  moduleNameMapper: {
    '^@wardkeep/(\\w+)$': '<rootDir>/libs/$1/src/index.ts',
    '^@wardkeep/(\\w+)/internal$': '<rootDir>/libs/$1/src/internal.ts',
    '^@wardkeep/testing/(.+)$': '<rootDir>/libs/testing/src/$1.ts',
    '^#(curve25519|ed25519|argon2id|age-passphrase|sha2|xchacha)$': '<rootDir>/libs/crypto/src/$1/node.ts',
    '^(\\.{1,2}/.*)\\.js$': '$1',
  },
  setupFiles: ['<rootDir>/test/support/argon2-memoized.mjs'],
  // Every mutant is a run of its own, which would look for the program again.
  watchman: false,
};
