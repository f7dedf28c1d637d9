import { performance } from 'node:perf_hooks';
import { ensureBuilt } from '../ensure-built.mjs';
import { listChanged, selectSpecs } from './changed.mjs';
import { CHECKS } from './checks.mjs';
import { arePrerequisitesRequired, useInstalledPrerequisites } from './prerequisites.mjs';
import { listSpecs } from './projects.mjs';
import { appendResult, fingerprintTree, Results } from './results.mjs';
import { runStep } from './run-step.mjs';
import { GROUPS, stepsOfSuites, stepsOfTiers, SUITES, TIERED } from './suites.mjs';
import { formatSlowest, formatTally, sumResults } from './tally.mjs';

/*
 * `node main.mjs NAME [--fresh] [PATH_PATTERNS…] [JEST_OPTIONS…]`: builds, then runs a group, a suite or a check, or with
 * `changed [COMMIT]` the specs near a change. A failed step does not stop the others. The last line counts the tests; the exit
 * code is 0 only when every step passed.
 */

const SLOWEST_LISTED = 10;
const say = (text) => process.stderr.write(text);
const failedSteps = [];

// The running step gets the signal too. The steps after it are left out.
let isInterrupted = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => (isInterrupted = true));

/** Runs a step and reports its time. `work` tells whether it passed. */
async function timed(name, work) {
  if (isInterrupted) {
    failedSteps.push(`${name} (interrupted)`);
    return;
  }
  say(`\n── ${name}\n`);
  const start = performance.now();
  if (!(await work())) failedSteps.push(name);
  say(`── ${name}: ${((performance.now() - start) / 1000).toFixed(1)} s\n`);
}

/** @returns {{ checks: string[], steps: import('./suites.mjs').Step[] }} what a command runs */
function plan(name, words) {
  const withFiles = (steps) => steps.filter(({ paths }) => paths.length > 0);
  if (name === 'changed' && words.length > 1) throw new Error(`changed takes one commit, got ${words.join(' ')}`);
  if (name === 'changed')
    return { checks: [], steps: withFiles(stepsOfSuites(TIERED, selectSpecs(listChanged(words[0]), listSpecs()))) };
  const { checks = [], tiers = [], suites = [] } = GROUPS[name] ?? { [name in CHECKS ? 'checks' : 'suites']: [name] };
  const specs = listSpecs().filter((path) => words.length === 0 || words.some((word) => new RegExp(word).test(path)));
  const steps = [...stepsOfTiers(tiers, specs), ...stepsOfSuites(suites, specs)];
  return { checks, steps: words.length === 0 ? steps : withFiles(steps) };
}

async function runChecks(checks, results, resumes) {
  const run = `check | ${process.version}`;
  for (const check of checks) {
    if (resumes && results.latest(run).get(check)?.outcome === 'passed') continue;
    await timed(check, async () => {
      const hasPassed = (await CHECKS[check]()) === 0;
      appendResult(results.log, { run, file: check, outcome: hasPassed ? 'passed' : 'failed', passed: 0 });
      return hasPassed;
    });
  }
}

async function runSuites(steps, results, how) {
  const sums = [];
  for (const step of steps)
    await timed(step.name, async () => {
      sums.push(sumResults(await runStep(step, results, how)));
      return sums.at(-1).failed === 0;
    });
  return sumResults(sums);
}

function report({ files, resumed, flaky, skips, failures, ...tally }) {
  if (files.length > 1) say(`\nslowest files:\n${formatSlowest(files, SLOWEST_LISTED)}`);
  if (resumed.length > 0) say(`\n${resumed.length} files had passed on this tree; --fresh runs them again\n`);
  for (const file of flaky) say(`flaky: ${file} passed now, but had failed on this tree\n`);
  if (skips.length > 0) say('\n');
  for (const skip of skips) say(`skipped: ${skip}\n`);
  for (const { file, text } of failures) say(`\n── failed: ${file}\n${text}\n`);
  if (failedSteps.length > 0) say(`\nfailed: ${failedSteps.join(', ')}\n`);
  process.stdout.write(`\n${formatTally(tally)}\n`);
}

async function runCommand(name, given) {
  const args = given.filter((arg) => arg !== '--fresh');
  const firstOption = args.findIndex((arg) => arg.startsWith('-'));
  const words = firstOption === -1 ? args : args.slice(0, firstOption);
  const options = args.slice(words.length);
  // Before the build, so that an edit during the build is noticed too.
  const tree = fingerprintTree();
  await ensureBuilt();
  const results = new Results(tree);
  if (given.includes('--fresh')) results.forget();
  const { checks, steps } = plan(name, words);
  // Whoever names files or a check wants to see them run.
  const resumes = options.length === 0 && (name === 'changed' || words.length === 0) && !(name in CHECKS);
  const endRun = results.begin();
  const [sum] = await Promise.all([
    runSuites(steps, results, { options, resumes }),
    runChecks(checks, results, resumes),
  ]);
  if (name === 'full' && args.length === 0 && failedSteps.length === 0 && arePrerequisitesRequired())
    await runChecks(['codes'], results, false);
  const wasEdited = endRun();
  if (wasEdited || fingerprintTree() !== tree) {
    results.forget();
    say('\nfiles were edited during this run, so its results are not kept\n');
  }
  if (name in CHECKS) return;
  if (sum.passed + sum.failed + sum.skipped === 0)
    failedSteps.push(`no test is selected by ${[name, ...args].join(' ')}`);
  report(sum);
}

const [name, ...given] = process.argv.slice(2);
const names = ['changed', ...[GROUPS, SUITES, CHECKS].flatMap(Object.keys)];
if (!names.includes(name)) {
  say(`usage: node scripts/test/main.mjs ${names.join('|')} [--fresh] [PATH_PATTERNS…] [JEST_OPTIONS…]\n`);
  process.exit(2);
}
try {
  useInstalledPrerequisites(process.env);
  if (name === 'full') process.env['WARDKEEP_REQUIRE_PREREQUISITES'] ??= '1';
  await runCommand(name, given);
  process.exitCode = failedSteps.length === 0 ? 0 : 1;
} catch (error) {
  say(`${error.message}\n`);
  process.exitCode = 1;
}
