import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { recordCommit } from './commit.mjs';
import { ensureInstalled } from './ensure-installed.mjs';
import { ensurePages } from './pages.mjs';
import { ROOT, run, runCompiler } from './processes.mjs';
import {
  fingerprintContent,
  fingerprintTimes,
  listFiles,
  readStamp,
  STAMPS,
  touchSavedSince,
  writeStamp,
} from './stamp.mjs';
import { step, TO_STDERR } from './step.mjs';

const GENERATED = join(STAMPS, 'generated');
const GENERATOR = 'apps/guardian/scripts/generate.mjs';
const BUNDLER = 'apps/guardian/scripts/bundle.mjs';
const BUNDLES = ['apps/guardian/dist/bundle', 'apps/cli/dist/bundle'];
const PORTABLE_BUNDLER = 'scripts/portable/bundle.mjs';
const PORTABLE = [
  'libs/crypto/dist/portable/bundle.js',
  ...['wardkeep', 'wording'].map((name) => `libs/client/dist/portable/${name}.js`),
];
const PROGRAMS = ['apps/guardian', 'apps/cli'];
const LIBRARIES = ['libs/crypto', 'libs/protocol', 'libs/client'];
const PRODUCT = [...PROGRAMS, 'apps/admin', 'apps/portal'];
const COMPILED = [...LIBRARIES, 'libs/operator', ...PROGRAMS].map((folder) => `${folder}/dist`);

/**
 * What each purpose installs (`workspaces`; everything when empty), passes to the compiler and expects from it. Only `all` checks
 * types. The compiler remembers which projects it has not checked, so `all` checks them later.
 */
const TARGETS = {
  all: {
    workspaces: [],
    // `test` references every built project. Each checker repeats some work of the others, and the default is four.
    compile: ['--stopBuildOnErrors', '--checkers', '2', 'test'],
    outputs: [...COMPILED, 'libs/testing/dist', 'test/dist/demo'],
    pages: true,
  },
  product: {
    workspaces: PRODUCT,
    compile: ['--noCheck', ...PROGRAMS],
    outputs: COMPILED,
    pages: true,
  },
  demo: {
    workspaces: PRODUCT,
    compile: ['--noCheck', 'test/tsconfig.demo.json'],
    outputs: [...COMPILED, 'libs/testing/dist', 'test/dist/demo-only'],
    pages: true,
  },
  portable: {
    workspaces: LIBRARIES,
    compile: ['--noCheck', 'libs/client'],
    outputs: LIBRARIES.map((folder) => `${folder}/dist`),
    pages: false,
  },
};

const runScript = (script) => run(process.execPath, [join(ROOT, script)], { stdio: TO_STDERR });

/** Makes the database clients when the model or their generator has changed. */
export async function ensureGenerated() {
  const inputs = [
    ...listFiles(ROOT, ['prisma'], /\.prisma$/),
    ...listFiles(ROOT, [dirname(GENERATOR), 'package-lock.json']),
  ];
  const wanted = fingerprintContent(ROOT, inputs);
  if (readStamp(GENERATED) === wanted && existsSync(join(ROOT, 'apps/guardian/src/generated'))) return;
  await step('generating database clients', () => runScript(GENERATOR));
  writeStamp(GENERATED, wanted);
}

const SOURCE = /(\.ts|\/wording\/.*\.json|\/package\.json|\/tsconfig[^/]*\.json)$/;

/** Sources of the packages and what decides how they compile. Their specs and fixtures run from source, and are never built. */
function packageSources() {
  return [
    ...listFiles(ROOT, ['libs', 'apps'], SOURCE).filter((path) => !/\.(spec|fixture)\.ts$/.test(path)),
    ...listFiles(ROOT, ['tsconfig.json', 'tsconfig.base.json', 'package-lock.json', 'prisma', dirname(BUNDLER)]),
  ];
}

const testSources = () => listFiles(ROOT, ['test'], SOURCE);

/**
 * Installs, generates and compiles whatever is missing or older than its sources. Does next to nothing when all is there.
 * @param {{ target?: keyof typeof TARGETS, force?: boolean }} [options] force: ask the compiler even when no source has changed
 * @throws Error when a step fails; the step's own output has been shown
 */
export async function ensureBuilt({ target = 'all', force = false } = {}) {
  const { workspaces, compile, outputs, pages } = TARGETS[target];
  await ensureInstalled(workspaces);
  const hasPrograms = target !== 'portable';
  if (hasPrograms) await ensureGenerated();
  const packages = fingerprintTimes(ROOT, packageSources());
  const tests = fingerprintTimes(ROOT, testSources());
  const ensure = async (name, wanted, folders, title, work) => {
    const stamp = join(STAMPS, name);
    if (!force && readStamp(stamp) === wanted && folders.every((folder) => existsSync(join(ROOT, folder)))) return;
    await step(title, work);
    writeStamp(stamp, wanted);
  };
  await ensure(`compiled-${target}`, packages + tests, outputs, 'compiling', async () => {
    const startedAt = Date.now();
    const code = await runCompiler(['-b', ...compile], { stdio: TO_STDERR });
    touchSavedSince(ROOT, [...packageSources(), ...testSources()], startedAt);
    return code;
  });
  if (hasPrograms) await ensure('bundled', packages, BUNDLES, 'bundling the programs', () => runScript(BUNDLER));
  if (target === 'all' || target === 'portable') {
    const sources = packages + fingerprintTimes(ROOT, listFiles(ROOT, [dirname(PORTABLE_BUNDLER)]));
    await ensure('portable', sources, PORTABLE, 'bundling the portable client', () => runScript(PORTABLE_BUNDLER));
  }
  if (hasPrograms) recordCommit();
  if (pages) await ensurePages();
}
