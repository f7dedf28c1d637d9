/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Tally counts of single tests
 */

/** @returns {Tally} a tally of nothing */
export function emptyTally() {
  return { passed: 0, failed: 0, skipped: 0 };
}

/**
 * Adds tallies up.
 * @param {Tally[]} tallies
 * @returns {Tally} their sum
 */
export function sumTallies(tallies) {
  return tallies.reduce(
    (sum, next) => ({
      passed: sum.passed + next.passed,
      failed: sum.failed + next.failed,
      skipped: sum.skipped + next.skipped,
    }),
    emptyTally(),
  );
}

/**
 * Reads the counts from what `jest --json` wrote. A file that could not run at all counts as one failure.
 * @param {unknown} report the parsed output file
 * @returns {Tally} its counts
 * @throws Error when it is not a report
 */
export function tallyOfReport(report) {
  const { numPassedTests, numFailedTests, numPendingTests, numTodoTests, numRuntimeErrorTestSuites } = report ?? {};
  const counts = [numPassedTests, numFailedTests, numPendingTests, numTodoTests, numRuntimeErrorTestSuites];
  if (!counts.every(Number.isInteger)) throw new Error('jest left no report with counts');
  return {
    passed: numPassedTests,
    failed: numFailedTests + numRuntimeErrorTestSuites,
    skipped: numPendingTests + numTodoTests,
  };
}

/** Terminal colours, which a saved log does not show. */
const STYLING = /\u001b\[[0-9;]*m/g;
const TEXT_LENGTH = 3000;

/**
 * Lists the failed files of a `jest --json` report.
 * @param {{ testResults?: unknown[] }} report the parsed output file
 * @returns {{ file: string, text: string }[]} each file with the start of its failure messages
 */
export function failuresOfReport({ testResults = [] }) {
  return testResults
    .filter(({ status }) => status === 'failed')
    .map(({ name, message }) => ({ file: name, text: message.replace(STYLING, '').trim().slice(0, TEXT_LENGTH) }));
}

/**
 * Formats the slowest test files, one a line.
 * @param {{ file: string, seconds: number }[]} files every file of a run
 * @param {number} count how many to list
 * @returns {string} the lines, slowest first
 */
export function formatSlowest(files, count) {
  return files
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, count)
    .map(({ file, seconds }) => `${seconds.toFixed(0).padStart(5)} s  ${file}\n`)
    .join('');
}

/**
 * Formats a tally as the closing line of a run.
 * @param {Tally} tally
 * @returns {string} `N passed, N failed, N skipped`
 */
export function formatTally({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`;
}
