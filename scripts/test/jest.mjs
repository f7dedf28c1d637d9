import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { ROOT, runTool } from '../processes.mjs';
import { STAMPS } from '../stamp.mjs';
import { failedResult, resultOfFile, sumResults } from './tally.mjs';

/** Jest's JSON report of the latest run of each suite. */
const REPORTS = join(STAMPS, 'reports');

/** Whether `main.mjs` started this Jest. It has then built the checkout and chosen the prerequisites, and it prints the summary. */
export const isStepOfWrapper = () => process.env['WARDKEEP_TEST_STEP'] !== undefined;

/**
 * Runs files of one project of jest.config.js, once. A failed test is never run again.
 * @param {string} name names the report
 * @param {{ project: string, paths: string[], args: string[], isWholeSuite: boolean, env: NodeJS.ProcessEnv, node?: string }} run
 *   `node` also starts the tests' processes
 * @returns {Promise<import('./tally.mjs').SuiteResult>} a run that leaves no report, or leaves out a file, has failed
 */
export async function runJest(name, { project, paths, args, isWholeSuite, env, node = process.execPath }) {
  const reportName = name.match(/[\w-]+/g).join('-');
  const output = join(REPORTS, `${reportName}.json`);
  const collectsCoverage = args.includes('--coverage');
  mkdirSync(REPORTS, { recursive: true });
  rmSync(output, { force: true });
  const options = ['--selectProjects', project, '--json', '--outputFile', output];
  // Otherwise each suite would overwrite the report of the one before.
  if (collectsCoverage && !args.some((arg) => arg.startsWith('--coverageDirectory')))
    options.push('--coverageDirectory', join('coverage', reportName));
  const code = await runTool('jest/bin/jest.js', [...options, ...args, '--runTestsByPath', ...paths], {
    node,
    env: { ...env, WARDKEEP_TEST_STEP: name },
    stdio: ['ignore', collectsCoverage ? 'inherit' : 'ignore', 'inherit'],
  });
  if (!existsSync(output)) return failedResult(name, `jest ended with exit code ${code}, and left no report`);
  const isFiltered = args.some((arg) => /^(-t|--testNamePattern)/.test(arg));
  const { testResults } = JSON.parse(readFileSync(output, 'utf8'));
  const result = sumResults(testResults.map((each) => resultOfFile(fileOf(each), { isFiltered, isWholeSuite })));
  if (result.failed > 0 || (code === 0 && testResults.length === paths.length)) return result;
  const text = `jest ended with exit code ${code}, after ${testResults.length} of ${paths.length} files`;
  return sumResults([result, failedResult(name, text)]);
}

const fileOf = ({ name, startTime, endTime, assertionResults, status, message }) => ({
  file: relative(ROOT, name),
  seconds: (endTime - startTime) / 1000,
  tests: assertionResults,
  failure: status === 'failed' ? message || 'failed without a message' : '',
});
