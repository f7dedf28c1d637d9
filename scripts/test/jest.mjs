import { chmodSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statfsSync } from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isAlive, ROOT, runTool } from '../processes.mjs';
import { STAMPS } from '../stamp.mjs';
import { failedResult, resultOfFile, sumResults } from './tally.mjs';

const PREFIX = 'wardkeep-tests-';
const IN_MEMORY = '/dev/shm';
/** Free memory that a browser, a few dozen nodes and their files need. */
const MEMORY_BYTES = 8 * 2 ** 30;
/** Jest's JSON report of the latest run of each suite. */
const REPORTS = join(STAMPS, 'reports');

/**
 * Runs files of one project of jest.config.js, once. A failed test is never run again.
 * @param {string} name names the report
 * @param {{ project: string, paths: string[], args: string[], isWholeSuite: boolean, env: NodeJS.ProcessEnv, node?: string }} run
 *   `node` also starts the tests' processes
 * @returns {Promise<import('./tally.mjs').SuiteResult>} a run that leaves no report, or leaves out a file, has failed
 */
export async function runJest(name, { project, paths, args, isWholeSuite, env, node = process.execPath }) {
  const scratch = makeScratchFolder();
  const reportName = name.match(/[\w-]+/g).join('-');
  const output = join(REPORTS, `${reportName}.json`);
  const collectsCoverage = args.includes('--coverage');
  mkdirSync(REPORTS, { recursive: true });
  rmSync(output, { force: true });
  try {
    const options = ['--selectProjects', project, '--json', '--outputFile', output];
    // Otherwise each suite would overwrite the report of the one before.
    if (collectsCoverage && !args.some((arg) => arg.startsWith('--coverageDirectory')))
      options.push('--coverageDirectory', join('coverage', reportName));
    const code = await runTool('jest/bin/jest.js', [...options, ...args, '--runTestsByPath', ...paths], {
      node,
      env: { ...env, TMPDIR: scratch, NODE_OPTIONS: nodeOptionsOf(project, env) },
      stdio: ['ignore', collectsCoverage ? 'inherit' : 'ignore', 'inherit'],
    });
    if (!existsSync(output)) return failedResult(name, `jest ended with exit code ${code}, and left no report`);
    const isFiltered = args.some((arg) => /^(-t|--testNamePattern)/.test(arg));
    const { testResults } = JSON.parse(readFileSync(output, 'utf8'));
    const result = sumResults(testResults.map((each) => resultOfFile(fileOf(each), { isFiltered, isWholeSuite })));
    if (result.failed > 0 || (code === 0 && testResults.length === paths.length)) return result;
    const text = `jest ended with exit code ${code}, after ${testResults.length} of ${paths.length} files`;
    return sumResults([result, failedResult(name, text)]);
  } finally {
    rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
  }
}

const fileOf = ({ name, startTime, endTime, assertionResults, status, message }) => ({
  file: relative(ROOT, name),
  seconds: (endTime - startTime) / 1000,
  tests: assertionResults,
  failure: status === 'failed' ? message || 'failed without a message' : '',
});

/** Unit tests check the cryptography itself, so they get the runtime as it is. */
function nodeOptionsOf(project, { NODE_OPTIONS = '' }) {
  if (['unit', 'crypto', 'portable'].includes(project)) return NODE_OPTIONS;
  const imports = ['cheaper-runtime', 'fatal-warnings'].map(
    (name) => `--import=${pathToFileURL(join(ROOT, `test/support/${name}.mjs`)).href}`,
  );
  return [NODE_OPTIONS, ...imports].join(' ').trim();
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
