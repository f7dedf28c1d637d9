import { relative } from 'node:path';
import { isStepOfWrapper } from '#scripts/test/jest.mjs';
import { appendResult } from '#scripts/test/results.mjs';
import { formatTally, resultOfFile, sumResults } from '#scripts/test/tally.mjs';

/** Prints one line a file, and its failures, and keeps each result at once. */
export default class FileReporter {
  #results = [];
  #error;
  #isFiltered;
  #keeping;

  constructor({ testNamePattern }) {
    this.#isFiltered = Boolean(testNamePattern);
    this.#keeping = JSON.parse(process.env['WARDKEEP_TEST_RESULTS'] ?? 'null');
    // A test that starts Jest itself must not add to these results.
    delete process.env['WARDKEEP_TEST_RESULTS'];
  }

  onRunStart({ numTotalTestSuites }) {
    if (!isStepOfWrapper()) process.stderr.write(`\nspec files to run: ${numTotalTestSuites}\n`);
  }

  onRunComplete() {
    if (isStepOfWrapper()) return;
    const sum = sumResults(this.#results);
    if (sum.passed + sum.failed + sum.skipped === 0) this.#error = new Error('no test is selected');
    process.stderr.write(`\n${this.#error?.message ?? formatTally(sum)}\n`);
  }

  /** Jest fails the run if this returns an error, so that a mistyped title does not look like a pass. */
  getLastError() {
    return this.#error;
  }

  onTestResult(_, { testFilePath, failureMessage, testExecError, perfStats, testResults: tests }) {
    const file = relative(process.cwd(), testFilePath);
    const failure = failureMessage || testExecError?.stack || testExecError?.message || '';
    const seconds = perfStats.runtime / 1000;
    const selection = { isFiltered: this.#isFiltered, isWholeSuite: this.#keeping !== null };
    const result = resultOfFile({ file, seconds, tests, failure }, selection);
    this.#results.push(result);
    const { passed, failed, skipped } = result;
    process.stderr.write(`${failed > 0 ? 'FAIL' : 'PASS'} ${file} (${seconds.toFixed(1)} s)\n`);
    if (failure) process.stderr.write(`${failure}\n`);
    if (this.#keeping === null) return;
    const outcome = failed > 0 ? 'failed' : skipped > 0 ? 'incomplete' : 'passed';
    appendResult(this.#keeping.log, { run: this.#keeping.run, file, outcome, passed });
  }
}
