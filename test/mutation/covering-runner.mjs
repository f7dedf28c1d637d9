import { readFileSync, writeFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { loadTests } from './loaded-tests.mjs';

/* Stryker plugins: a runner that loads the tests once and switches mutants in place (docs/development/mutation.md). */

/** Written by the first run, in the copy of the checkout, for the processes that replace it. */
const COSTS = 'costs-of-tests.json';

/** Shared with the instrumented code. */
const stryker = (globalThis.__stryker__ ??= {});

/** The instrumented code throws after `hitLimit` hits of the mutant, which ends an endless loop without a clock. */
async function runWith(test, settings) {
  Object.assign(stryker, { hitCount: 0 }, settings);
  const failure = await test.run();
  for (const name of Object.keys(settings)) stryker[name] = undefined;
  return failure;
}

async function dryRun(tests) {
  const failures = new Map();
  for (const test of tests) failures.set(test, await runWith(test, { currentTestId: test.id }));
  const mutantCoverage = globalThis.structuredClone(stryker.mutantCoverage);
  const results = [];
  // In the opposite order, so that a test which depends on another, or passes only once, stops the run here.
  for (const test of tests.toReversed()) {
    const { id, name, fileName } = test;
    const start = performance.now();
    const failureMessage = failures.get(test) ?? (await test.run());
    const status = failureMessage === null ? 0 : 1;
    results.push({ id, name, fileName, status, failureMessage, timeSpentMs: performance.now() - start });
  }
  writeFileSync(COSTS, JSON.stringify(Object.fromEntries(results.map(({ id, timeSpentMs }) => [id, timeSpentMs]))));
  return { status: 'complete', tests: results, mutantCoverage };
}

/** A test kills a mutant if it fails with it, passes without it, and fails with it again. */
async function mutantRun(tests, { activeMutant, hitLimit }) {
  const mutated = { activeMutant: activeMutant.id, hitLimit };
  for (const [at, test] of tests.entries()) {
    if ((await runWith(test, mutated)) === null) continue;
    // Stryker then tries the mutant in a new process, whose caches no other mutant has filled.
    if ((await test.run()) !== null) throw new Error(`"${test.name}" also fails without the mutant`);
    const failureMessage = await runWith(test, mutated);
    if (failureMessage !== null) return { status: 'killed', killedBy: [test.id], failureMessage, nrOfTests: at + 1 };
  }
  return { status: 'survived', nrOfTests: tests.length };
}

function createRunner({ covering: { specs } }) {
  let tests;
  let costs;
  return {
    // No mutant is active while modules load, so none needs them loaded again.
    capabilities: () => ({ reloadEnvironment: true }),
    async init() {
      tests = await loadTests(specs);
    },
    dryRun: () => dryRun(tests),
    mutantRun(options) {
      costs ??= JSON.parse(readFileSync(COSTS, 'utf8'));
      const ids = new Set(options.testFilter);
      const covering = tests.filter(({ id }) => ids.has(id)).sort((a, b) => costs[a.id] - costs[b.id]);
      return mutantRun(covering, options);
    },
  };
}
createRunner.inject = ['options'];

/** Codes and statuses have no spaces, so they are still mutated. */
function shouldIgnore({ node }) {
  const text = node.type === 'StringLiteral' ? node.value : node.quasis?.map(({ value }) => value.raw).join('');
  return text?.includes(' ') ? 'a message for people' : undefined;
}

export const strykerPlugins = [
  { kind: 'TestRunner', name: 'covering', factory: createRunner },
  { kind: 'Ignore', name: 'messages', value: { shouldIgnore } },
];

export const strykerValidationSchema = { properties: { covering: { type: 'object' } } };
