import { createRequire, registerHooks } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { getState, resetState } from 'jest-circus';
import { PROJECTS } from '../../scripts/test/projects.mjs';

/** @typedef {{ id: string, name: string, fileName: string, run(): Promise<string | null> }} Test `run` returns the failure */

/**
 * Loads spec files into this process as jest-light-runner does, so that each test can run alone and repeatedly.
 *
 * @param {string[]} specs relative to the working directory, which is Stryker's copy of the checkout
 * @returns {Promise<Test[]>}
 */
export async function loadTests(specs) {
  await import('../support/load-sources.mjs');
  // Nobody reads the stacks of thousands of failures.
  process.setSourceMapsEnabled(false);
  registerHooks(await import('./sandbox-hooks.mjs'));
  await (specs.some(PROJECTS.crypto)
    ? import('../support/argon2-memoized.mjs')
    : import('../support/argon2-light.mjs'));
  const runner = import.meta.resolve('jest-light-runner');
  await import(new URL('global-setup.js', runner).href);
  const { SnapshotState } = createRequire(runner)('jest-snapshot');
  const snapshotFormat = { escapeString: false, printBasicPrototype: false };
  globalThis.expect.setState({
    snapshotState: new SnapshotState('inline', { updateSnapshot: 'none', snapshotFormat }),
  });
  const tests = [];
  for (const spec of specs) {
    resetState();
    await import(pathToFileURL(spec).href);
    const found = testsIn([getState().rootDescribeBlock]);
    tests.push(...found.map((test, at) => ({ id: `${spec}#${at}`, fileName: resolve(spec), ...test })));
  }
  return tests;
}

/** @param blocks a `describe` block, preceded by those around it */
function testsIn(blocks) {
  return blocks.at(-1).children.flatMap((child) => {
    if (child.mode === 'skip') return [];
    if (child.type === 'describeBlock') return testsIn([...blocks, child]);
    const name = [...blocks.slice(1), child].map((each) => each.name).join(' ');
    return { name, run: () => run(child, blocks) };
  });
}

const hooksOf = (blocks, ...types) =>
  types.flatMap((type) => blocks.flatMap(({ hooks }) => hooks.filter((hook) => hook.type === type)));

async function run(test, blocks) {
  let failure = null;
  const attempt = async ({ fn }) => {
    try {
      await fn();
    } catch (error) {
      failure ??= String(error).slice(0, 200);
    }
  };
  for (const step of [...hooksOf(blocks, 'beforeAll', 'beforeEach'), test]) if (failure === null) await attempt(step);
  for (const step of hooksOf(blocks.toReversed(), 'afterEach', 'afterAll')) await attempt(step);
  return failure;
}
