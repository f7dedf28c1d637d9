import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '../processes.mjs';
import { runJest } from './jest.mjs';
import { arePrerequisitesRequired } from './prerequisites.mjs';
import { appendResult } from './results.mjs';
import { emptyResult, failedResult } from './tally.mjs';

const CODE_RECORDER = pathToFileURL(join(ROOT, 'test/support/record-codes.mjs')).href;

/**
 * Finds what a step runs with.
 * @param {import('./suites.mjs').Step} step
 * @returns {import('./suites.mjs').Needs & { run: string }} its prerequisites, and `run`, under which its results are kept
 */
export function prepareStep({ suite, paths }) {
  const needs = suite.needs?.(paths) ?? {};
  // Only a suite that asks for PostgreSQL gets it.
  const env = { ...process.env, WARDKEEP_POSTGRES_BIN: '', ...needs.env };
  const runtime = needs.node ? execFileSync(needs.node, ['--version']).toString().trim() : process.version;
  const engine = env.WARDKEEP_POSTGRES_BIN || 'sqlite';
  const run = [suite.project, runtime, engine, suite.titles, env.WARDKEEP_KILLS, env.WARDKEEP_SEED]
    .filter(Boolean)
    .join(' | ');
  return { ...needs, env, run };
}

/**
 * Runs the files of a step.
 * @param {import('./suites.mjs').Step} step
 * @param {import('./results.mjs').Results} results gets the result of each file, unless Jest has options
 * @param {{ options: string[], resumes: boolean }} how Jest's options, and whether to leave out the files that have passed
 * @returns {Promise<import('./tally.mjs').SuiteResult[]>}
 */
export async function runStep(step, results, { options, resumes }) {
  const { name, suite, paths } = step;
  if (paths.length === 0) return [failedResult(name, 'the suite selects no file')];
  const { env, node, run, missing, isPartial } = prepareStep(step);
  const lacking = missing === undefined ? [] : [withoutPrerequisite(name, missing)];
  if (missing !== undefined && !isPartial) return lacking;

  const earlier = results.latest(run);
  const done = resumes ? paths.filter((path) => earlier.get(path)?.outcome === 'passed') : [];
  const passed = done.reduce((sum, path) => sum + earlier.get(path).passed, 0);
  const resumed = { ...emptyResult(), passed, resumed: done };
  const left = paths.filter((path) => !done.includes(path));
  if (left.length === 0) return [...lacking, resumed];
  try {
    await suite.build?.();
  } catch (error) {
    return [resumed, failedResult(name, error.message)];
  }

  const args = [
    ...(options.some((option) => option.startsWith('--maxWorkers')) ? [] : ['--maxWorkers', String(suite.workers)]),
    ...(suite.titles === undefined ? [] : ['--testNamePattern', suite.titles]),
    ...options,
  ];
  const recording = options.length === 0 && {
    NODE_OPTIONS: `${env.NODE_OPTIONS ?? ''} --import=${CODE_RECORDER}`.trim(),
    WARDKEEP_REACHED_CODES: results.codes,
    WARDKEEP_TEST_RESULTS: JSON.stringify({ log: results.log, run }),
  };
  const selection = { project: suite.project, paths: left, isWholeSuite: options.length === 0 };
  const result = await runJest(name, { ...selection, args, node, env: { ...env, ...recording } });
  const now = results.latest(run);
  // A failure that belongs to no file, such as one in the global teardown, must not vanish from a resumed run.
  if (recording && result.failed > 0 && left.every((path) => now.get(path)?.outcome === 'passed'))
    for (const file of left) appendResult(results.log, { run, file, outcome: 'failed', passed: 0 });
  const flaky = left.filter((path) => earlier.get(path)?.outcome === 'failed' && now.get(path).outcome !== 'failed');
  return [...lacking, resumed, { ...result, flaky }];
}

function withoutPrerequisite(name, missing) {
  const text = `${name} needs ${missing}`;
  return arePrerequisitesRequired() ? failedResult(name, text) : { ...emptyResult(), skipped: 1, skips: [text] };
}
