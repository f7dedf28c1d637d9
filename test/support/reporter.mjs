import { relative } from 'node:path';
import { clearInterval, setInterval } from 'node:timers';
import { appendResult } from '#scripts/test/results.mjs';
import { resultOfFile } from '#scripts/test/tally.mjs';

/** Prints one line a file, and its failures, and keeps each result at once. The summary comes from `scripts/test/main.mjs`. */
export default class FileReporter {
  #keepAlive;
  #isFiltered;
  #keeping;

  constructor({ testNamePattern }) {
    this.#isFiltered = Boolean(testNamePattern);
    this.#keeping = JSON.parse(process.env['WARDKEEP_TEST_RESULTS'] ?? 'null');
    // A test that starts Jest itself must not add to these results.
    delete process.env['WARDKEEP_TEST_RESULTS'];
  }

  /** The runner's workers do not keep Jest's event loop alive, so Jest could exit without a report while it waits for one to end. */
  onRunStart() {
    this.#keepAlive = setInterval(() => undefined, 60_000);
  }

  onRunComplete() {
    clearInterval(this.#keepAlive);
  }

  onTestResult(_, { testFilePath, failureMessage, testExecError, perfStats, testResults: tests }) {
    const file = relative(process.cwd(), testFilePath);
    const failure = failureMessage || testExecError?.stack || testExecError?.message || '';
    const seconds = perfStats.runtime / 1000;
    const selection = { isFiltered: this.#isFiltered, isWholeSuite: this.#keeping !== null };
    const { passed, failed, skipped } = resultOfFile({ file, seconds, tests, failure }, selection);
    process.stderr.write(`${failed > 0 ? 'FAIL' : 'PASS'} ${file} (${seconds.toFixed(1)} s)\n`);
    if (failure) process.stderr.write(`${failure}\n`);
    if (this.#keeping === null) return;
    const outcome = failed > 0 ? 'failed' : skipped > 0 ? 'incomplete' : 'passed';
    appendResult(this.#keeping.log, { run: this.#keeping.run, file, outcome, passed });
  }
}
