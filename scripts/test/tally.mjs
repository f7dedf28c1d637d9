/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Tally counts of single tests
 *
 * @typedef {Tally & {
 *   failures: { file: string, text: string }[], skips: string[], files: { file: string, seconds: number }[],
 *   resumed: string[], flaky: string[] }} SuiteResult
 *   `resumed` lists the files that had passed on this tree, and `flaky` those that passed after they had failed on it
 *
 * @typedef {{ status: string, ancestorTitles: string[], title: string }} Test as Jest reports it
 */

/** @returns {SuiteResult} the result of running nothing */
export function emptyResult() {
  return { passed: 0, failed: 0, skipped: 0, failures: [], skips: [], files: [], resumed: [], flaky: [] };
}

/** @returns {SuiteResult} one failure */
export const failedResult = (file, text) => ({ ...emptyResult(), failed: 1, failures: [{ file, text }] });

/**
 * Adds results up.
 * @param {SuiteResult[]} results
 * @returns {SuiteResult} their sum
 */
export function sumResults(results) {
  const sum = emptyResult();
  for (const result of results)
    for (const [name, value] of Object.entries(result)) {
      if (Array.isArray(value)) sum[name].push(...value);
      else sum[name] += value;
    }
  return sum;
}

/** Terminal colours, which a saved log does not show. */
const STYLING = /\u001b\[[0-9;]*m/g;
const TEXT_LENGTH = 3000;
/** The mark of `describeOnPostgres` on SQLite. The `postgresql` suite runs those tests, so they are not missed. */
const ON_POSTGRES = '(needs PostgreSQL)';

/**
 * Judges one spec file.
 * @param {{ file: string, seconds: number, tests: Test[], failure: string }} reported `failure` is empty if there was none
 * @param {{ isFiltered: boolean, isWholeSuite: boolean }} selection whether a title pattern applied, and whether it was the suite's own
 * @returns {SuiteResult} a file that could not run, or in which its suite selects no test, counts as one failure
 */
export function resultOfFile({ file, seconds, tests, failure }, { isFiltered, isWholeSuite }) {
  const count = (wanted) => tests.filter(({ status }) => status === wanted).length;
  // Jest reports the tests that a title pattern leaves out as skipped.
  const skips = (isFiltered ? [] : tests)
    .filter(({ status }) => status !== 'passed' && status !== 'failed')
    .map(({ ancestorTitles, title }) => [file, ...ancestorTitles, title].join(' › '))
    .filter((title) => !title.includes(ON_POSTGRES));
  const selectsNothing = isWholeSuite && isFiltered && count('passed') === 0;
  const text = failure || (selectsNothing ? "the suite's title pattern selects no test of this file" : '');
  return {
    ...(text === '' ? emptyResult() : failedResult(file, text.replace(STYLING, '').trim().slice(0, TEXT_LENGTH))),
    ...(count('failed') > 0 && { failed: count('failed') }),
    passed: count('passed'),
    skipped: skips.length,
    skips,
    files: [{ file, seconds }],
  };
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
