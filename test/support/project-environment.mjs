import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensureBuilt, ensureGenerated } from '#scripts/ensure-built.mjs';
import { ensureInstalled } from '#scripts/ensure-installed.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { isStepOfWrapper } from '#scripts/test/jest.mjs';
import { useInstalledPrerequisites } from '#scripts/test/prerequisites.mjs';
import { suiteOfFiles } from '#scripts/test/suites.mjs';
import { makeScratchFolder } from './scratch-folder.mjs';

/* The environment of each Jest project. The runner sets it up, so a spec runs alike under `npm test`, `npx jest` and an editor. */

/** These check the cryptography itself, so they get the runtime as it is. */
const UNIT_PROJECTS = ['unit', 'crypto', 'portable'];
/** Specs in these folders may start a built program or read a built page. All others run from source. */
const USES_BUILD = /^(test|apps\/cli)\//;

const urlOf = (path) => pathToFileURL(join(ROOT, 'test', path));

/** Makes the workers, and every node or command that a test starts, load a module first. */
function preload(url) {
  process.env['NODE_OPTIONS'] = `${process.env['NODE_OPTIONS'] ?? ''} --import=${url.href}`.trim();
}

/** Each may return a function that undoes its work. */
const SET_UPS = {
  /** Starts the PostgreSQL server that all files of a run share. */
  async integration() {
    if (!process.env['WARDKEEP_POSTGRES_BIN']) return undefined;
    const { SHARED_POSTGRES, startPostgres } = await import('@wardkeep/testing/postgres');
    const server = await startPostgres();
    process.env[SHARED_POSTGRES] = server.url;
    return () => server.stop();
  },
  e2e() {
    // Nodes, commands and the test itself derive lookup ids from an identity, so all of them need the same Argon2id.
    preload(urlOf('support/argon2-light.mjs'));
    // No browser opens the home, so one page is enough.
    process.env['WARDKEEP_TEST_APP'] = join(ROOT, 'test/e2e/harness/small-portal');
  },
  /** Gives guardians and the app the cheap Argon2id that the tests have. `useRealArgon2` undoes this for one file. */
  async browser(scratch) {
    // It needs the build, which may not have existed when this file was loaded.
    const { copyLightPortal } = await import('./light-portal.mjs');
    const app = join(scratch, 'light-portal');
    copyLightPortal(app);
    process.env['WARDKEEP_TEST_APP'] = app;
    const page = join(scratch, 'light-guardian-page');
    copyLightPortal(page, 'apps/portal/guardian-page/dist');
    process.env['WARDKEEP_PORTAL_APP'] = page;
    preload(urlOf('support/argon2-light.mjs'));
  },
};

/** Finds the prerequisites and builds, as `scripts/test/main.mjs` does before it starts Jest. */
async function prepareCheckout(project, paths) {
  if (project === 'fedimint')
    throw new Error(`${paths[0]} needs a network namespace: run it with npm run test:fedimint`);
  useInstalledPrerequisites(process.env);
  const { env, missing, isPartial } = suiteOfFiles(project, paths).needs?.(paths) ?? {};
  if (missing !== undefined && !isPartial) throw new Error(`${paths[0]} needs ${missing}`);
  if (missing !== undefined) process.stderr.write(`skipping the tests that need ${missing}\n`);
  Object.assign(process.env, env);
  await ensureInstalled();
  if (process.env['WARDKEEP_POSTGRES_BIN'] || paths.some((path) => USES_BUILD.test(path))) await ensureBuilt();
  else await ensureGenerated();
}

/**
 * Runs tests in their project's environment, and restores this process's environment variables afterwards.
 * @param {{ project: string, paths: string[], isInBand: boolean }} tests `isInBand` if they run in this process
 * @param {() => Promise<void>} runTests
 */
export async function inEnvironmentOf({ project, paths, isInBand }, runTests) {
  const before = { ...process.env };
  const scratch = makeScratchFolder();
  try {
    if (!isStepOfWrapper()) await prepareCheckout(project, paths);
    process.env['TMPDIR'] = scratch;
    for (const name of UNIT_PROJECTS.includes(project) ? [] : ['cheaper-runtime', 'fatal-warnings']) {
      const url = urlOf(`support/${name}.mjs`);
      preload(url);
      if (isInBand) await import(url.href);
    }
    const tearDown = await SET_UPS[project]?.(scratch);
    await runTests().finally(tearDown);
  } finally {
    for (const name of Object.keys(process.env)) if (!(name in before)) Reflect.deleteProperty(process.env, name);
    Object.assign(process.env, before);
    rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
  }
}
