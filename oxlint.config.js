import { CORE_RULES, JAVASCRIPT_RULES, REACT_RULES, TYPED_RULES, TYPESCRIPT_RULES } from './scripts/lint/rules.mjs';
import { PACKAGE_NAMES, PACKAGES } from './test/repository/import-rules.mjs';

/** Pages: React components and what they call. */
const PAGES = ['libs/ui', 'apps/admin', 'apps/portal'];

/** Code that also runs in a browser: no Node module and no Node global. */
const PORTABLE = [
  ...['libs/crypto', 'libs/protocol', 'libs/operator', 'libs/client'].map((folder) => `${folder}/src/**/*.ts`),
  ...PAGES.map((folder) => `${folder}/src/**/*.{ts,tsx}`),
];
const NODE_ONLY = [
  'libs/ui/src/testing/**',
  'libs/crypto/src/sodium/node.ts',
  'libs/crypto/src/argon2id/node.ts',
  'libs/crypto/src/sha2/node.ts',
  'libs/crypto/src/age-passphrase/node.ts',
  'libs/client/src/node/**/*.ts',
  'libs/operator/src/node/**/*.ts',
  '**/*.spec.ts',
  '**/*.fixture.ts',
];

const TESTS = ['**/*.spec.ts', '**/*.fixture.ts', 'libs/testing/**/*.ts', 'test/**/*.ts'];

const nodeModules = { regex: '^node:', message: 'this code also runs in browsers' };
/**
 * Relative paths that leave a package do not compile (every package is a composite project of its own), so package names are
 * all there is to check.
 */
const foreign = (allowed) => ({
  regex: `^@wardkeep/(${PACKAGE_NAMES.filter((name) => !allowed.includes(name)).join('|')})($|/)`,
  message: 'imports go one way: see docs/development/architecture.md',
});
const clientOnNode = { regex: '^@wardkeep/client/node$', message: 'this code also runs in browsers' };
const restrict = (...patterns) => ({ 'no-restricted-imports': ['error', { patterns }] });

/** The command line formats and carries; whatever computes with keys or shares belongs to the client. */
const cryptoInCommands = {
  regex: '^@wardkeep/crypto($|/)',
  importNamePattern:
    '^(seal|open|hpke|argon|hkdf|hmac|sign|prove|verify|share|split|combine|blind|evaluate|finali|weight)',
  message: 'the command line does no cryptography of its own: use the client',
};

/** One entry per package, and a stricter one for the part of it that browsers run. */
const boundaries = Object.entries(PACKAGES).flatMap(([folder, { may: allowed }]) => {
  const portable = PORTABLE.filter((glob) => glob.startsWith(`${folder}/`));
  const entries = [{ files: [`${folder}/src/**/*.{ts,tsx}`], rules: restrict(foreign(allowed)) }];
  if (portable.length > 0) {
    entries.push({
      files: portable,
      excludeFiles: NODE_ONLY,
      rules: {
        ...restrict(foreign(allowed), nodeModules, clientOnNode),
        'no-restricted-globals': ['error', 'Buffer', 'process', 'require', '__dirname', 'setImmediate'],
      },
    });
  }
  return entries;
});

/** What only the tests of a package may import besides. */
const testBoundaries = Object.entries(PACKAGES)
  .filter(([, { tests }]) => tests.length > 0)
  .map(([folder, { may, tests }]) => ({
    files: [`${folder}/src/**/*.{spec,fixture}.ts`, `${folder}/src/testing/**/*.ts`],
    rules: restrict(foreign([...may, ...tests, folder.slice(folder.indexOf('/') + 1)])),
  }));

const globals = (...names) => Object.fromEntries(names.map((name) => [name, 'readonly']));

/** Oxlint finds only JSON and TypeScript configurations by itself, so `npm run lint` names this file. Later overrides win. */
export default {
  plugins: ['typescript', 'react', 'jest'],
  categories: { correctness: 'off' },
  options: { typeAware: true, denyWarnings: true, reportUnusedDisableDirectives: 'error' },
  ignorePatterns: [
    '**/dist/**',
    '**/node_modules/**',
    '**/generated/**',
    '**/coverage/**',
    '**/.wardkeep/**',
    // Its types come from the StartOS SDK, which has a linter of its own.
    'deploy/startos/**',
  ],
  rules: CORE_RULES,
  overrides: [
    {
      files: ['**/*.{js,mjs,cjs}'],
      globals: globals('Buffer', 'URL', 'clearTimeout', 'console', 'fetch', 'process', 'setTimeout'),
      rules: JAVASCRIPT_RULES,
    },
    { files: ['**/*.cjs'], globals: globals('module') },
    {
      files: ['apps/portal/**/public/*worker*.js'],
      globals: globals('Headers', 'Response', 'caches', 'clients', 'crypto', 'navigator', 'self'),
    },
    {
      files: ['docs/examples/fedimint-wallet/*.js'],
      globals: globals('Blob', 'FormData', 'createImageBitmap', 'document', 'navigator'),
    },
    {
      files: ['docs/examples/native-wallet/*.js'],
      globals: globals('Wardkeep', 'XMLHttpRequest', 'nativePost', 'nativeRandom'),
    },
    {
      files: ['test/portable/**/*.{js,cjs}'],
      globals: globals('VECTOR_FILES', 'drainMicrotasks', 'loadSegment', 'os', 'readline', 'require', 'std'),
    },
    { files: ['**/*.{ts,tsx}'], rules: TYPESCRIPT_RULES },
    // The compiler checks the types of tests, which may use `any` to look into responses.
    { files: ['**/*.{ts,tsx}'], excludeFiles: TESTS, rules: TYPED_RULES },
    // Nest finds what to inject by reading the types of constructor parameters, so those imports must stay values.
    { files: ['apps/guardian/src/**/*.ts'], rules: { 'typescript/consistent-type-imports': 'off' } },
    {
      // A nested conditional hides several rules in one expression.
      files: ['libs/protocol/src/decision/**/*.ts'],
      excludeFiles: TESTS,
      rules: { 'no-nested-ternary': 'error' },
    },
    ...boundaries,
    ...testBoundaries,
    { files: PAGES.map((folder) => `${folder}/src/**/*.{ts,tsx}`), rules: REACT_RULES },
    {
      files: ['apps/cli/src/**/*.ts'],
      excludeFiles: ['**/*.spec.ts'],
      rules: restrict(foreign(PACKAGES['apps/cli'].may), cryptoInCommands),
    },
    {
      files: TESTS,
      rules: {
        // Without an argument, `toThrow` also accepts a mistake in the test.
        'jest/require-to-throw-message': 'error',
        'max-lines': ['error', { max: 500 }],
        'no-empty-function': 'off',
        'typescript/no-non-null-assertion': 'off',
      },
    },
  ],
};
