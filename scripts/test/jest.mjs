import { chmodSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statfsSync } from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isAlive, ROOT, runTool } from '../processes.mjs';
import { STAMPS } from '../stamp.mjs';
import { emptyTally, failuresOfReport, tallyOfReport } from './tally.mjs';

const PREFIX = 'wardkeep-tests-';
const IN_MEMORY = '/dev/shm';
/** Free memory that a browser, a few dozen nodes and their files need. */
const MEMORY_BYTES = 8 * 2 ** 30;
/** Jest's JSON report of the latest run of each suite. */
const REPORTS = join(STAMPS, 'reports');

/**
 * @typedef {import('./tally.mjs').Tally & {
 *   failures: { file: string, text: string }[], skips: string[], files: { file: string, seconds: number }[] }} SuiteResult
 */

/** @returns {SuiteResult} the result of running nothing */
export const emptyResult = () => ({ ...emptyTally(), failures: [], skips: [], files: [] });

/**
 * Runs one project of jest.config.js, once. A failed test is never run again.
 * @param {string} name names the report
 * @param {{ project: string, args: string[], env: NodeJS.ProcessEnv, node?: string }} run `node` also starts the tests' processes
 * @returns {Promise<SuiteResult>} a run that leaves no report counts as one failure
 */
export async function runJest(name, { project, args, env, node = process.execPath }) {
  const scratch = makeScratchFolder();
  const output = join(REPORTS, `${name}.json`);
  mkdirSync(REPORTS, { recursive: true });
  rmSync(output, { force: true });
  try {
    const options = ['--selectProjects', project, '--json', '--outputFile', output, '--passWithNoTests'];
    const code = await runTool('jest/bin/jest.js', [...options, ...args], {
      node,
      env: { ...env, TMPDIR: scratch, NODE_OPTIONS: nodeOptionsOf(project, env) },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    if (!existsSync(output)) return { ...emptyResult(), failed: 1 };
    const isFiltered = args.some((arg) => /^(-t$|--testNamePattern)/.test(arg));
    const result = resultOf(JSON.parse(readFileSync(output, 'utf8')));
    // Jest reports the tests that a name pattern leaves out as skipped.
    return { ...result, ...(isFiltered && { skipped: 0, skips: [] }), failed: result.failed || Math.sign(code) };
  } finally {
    rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Unit tests check the cryptography itself, so they get the runtime as it is. */
function nodeOptionsOf(project, { NODE_OPTIONS = '' }) {
  if (['unit', 'portable'].includes(project)) return NODE_OPTIONS;
  const imports = ['cheaper-runtime', 'fatal-warnings'].map(
    (name) => `--import=${pathToFileURL(join(ROOT, `test/support/${name}.mjs`)).href}`,
  );
  return [NODE_OPTIONS, ...imports].join(' ').trim();
}

function resultOf(report) {
  const skipsOf = ({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'pending')
      .map(({ ancestorTitles, title }) => [relative(ROOT, name), ...ancestorTitles, title].join(' › '));
  return {
    ...tallyOfReport(report),
    failures: failuresOfReport(report),
    skips: report.testResults.flatMap(skipsOf),
    files: report.testResults.map(({ name, startTime, endTime }) => ({
      file: relative(ROOT, name),
      seconds: (endTime - startTime) / 1000,
    })),
  };
}

/** Every commit of every node waits for the disk, so tests write to memory where there is plenty. */
function makeScratchFolder() {
  const { bavail, bsize } = existsSync(IN_MEMORY) ? statfsSync(IN_MEMORY) : { bavail: 0, bsize: 0 };
  const parent = Math.min(bavail * bsize, freemem()) > MEMORY_BYTES ? IN_MEMORY : tmpdir();
  for (const name of readdirSync(parent)) {
    const pid = Number(name.startsWith(PREFIX) ? name.slice(PREFIX.length).split('-')[0] : NaN);
    if (pid > 0 && !isAlive(pid)) rmSync(join(parent, name), { recursive: true, force: true });
  }
  const folder = mkdtempSync(join(parent, `${PREFIX}${process.pid}-`));
  // PostgreSQL runs as a user of its own.
  chmodSync(folder, 0o711);
  return folder;
}
