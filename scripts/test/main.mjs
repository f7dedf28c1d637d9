import { relative } from 'node:path';
import { performance } from 'node:perf_hooks';
import { ensureBuilt } from '../ensure-built.mjs';
import { ROOT } from '../processes.mjs';
import { CHECKS } from './checks.mjs';
import { emptyResult, runJest } from './jest.mjs';
import { arePrerequisitesRequired } from './prerequisites.mjs';
import { beginRecord, RECORDED_GROUPS } from './reached.mjs';
import { argumentsOf, GROUPS, SUITES } from './suites.mjs';
import { formatSlowest, formatTally, sumTallies } from './tally.mjs';

/*
 * `node main.mjs NAME [PATH_PATTERNS…] [JEST_OPTIONS…]`: builds, then runs a group, a suite or a check. A failed step does not
 * stop the others. The last line counts the tests; the exit code is 0 only when every step passed.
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

function withoutPrerequisite(name, missing) {
  const text = `${name} needs ${missing}`;
  return arePrerequisitesRequired()
    ? { ...emptyResult(), failed: 1, failures: [{ file: ROOT, text }] }
    : { ...emptyResult(), skipped: 1, skips: [text] };
}

/** @returns {Promise<import('./jest.mjs').SuiteResult[]>} */
async function runSuite(name, given, environment) {
  const suite = SUITES[name];
  const args = argumentsOf(suite, given);
  if (args === null) return [];
  const { env, node, missing, isPartial } = suite.needs?.() ?? {};
  const results = missing === undefined ? [] : [withoutPrerequisite(name, missing)];
  if (missing !== undefined && !isPartial) return results;
  // Only a suite that asks for PostgreSQL gets it.
  const run = { project: suite.project, args, node, env: { ...environment, WARDKEEP_POSTGRES_BIN: '', ...env } };
  return [...results, await runJest(name, run)];
}

function report(results) {
  const all = (member) => results.flatMap((result) => result[member]);
  if (all('files').length > 1) say(`\nslowest files:\n${formatSlowest(all('files'), SLOWEST_LISTED)}`);
  if (all('skips').length > 0) say('\n');
  for (const skip of all('skips')) say(`skipped: ${skip}\n`);
  for (const { file, text } of all('failures')) say(`\n── failed: ${relative(ROOT, file)}\n${text}\n`);
  if (failedSteps.length > 0) say(`\nfailed: ${failedSteps.join(', ')}\n`);
  process.stdout.write(`\n${formatTally(sumTallies(results))}\n`);
}

async function runSteps(name, given) {
  const steps = GROUPS[name] ?? [name];
  const record = RECORDED_GROUPS.includes(name) && given.length === 0 ? beginRecord(name) : null;
  const results = [];
  const runChecks = async () => {
    for (const step of steps.filter((each) => each in CHECKS))
      await timed(step, async () => (await CHECKS[step]()) === 0);
  };
  const runSuites = async () => {
    for (const step of steps.filter((each) => each in SUITES))
      await timed(step, async () => {
        const own = await runSuite(step, given, record?.env ?? process.env);
        results.push(...own);
        return sumTallies(own).failed === 0;
      });
  };
  await Promise.all([runChecks(), runSuites()]);
  const { passed, failed } = sumTallies(results);
  if (given.length > 0 && passed + failed === 0) failedSteps.push(`no test matches ${given.join(' ')}`);
  record?.end(failed === 0 && !isInterrupted);
  if (steps.some((step) => step in SUITES)) report(results);
}

const [name, ...given] = process.argv.slice(2);
const names = [GROUPS, SUITES, CHECKS].flatMap(Object.keys);
if (!names.includes(name)) {
  say(`usage: node scripts/test/main.mjs ${names.join('|')} [PATH_PATTERNS…] [JEST_OPTIONS…]\n`);
  process.exit(2);
}
try {
  await ensureBuilt();
  await runSteps(name, given);
  process.exitCode = failedSteps.length === 0 ? 0 : 1;
} catch (error) {
  say(`${error.message}\n`);
  process.exitCode = 1;
}
