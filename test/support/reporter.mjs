import { relative } from 'node:path';

/** Prints one line a file, and its failures. The summary of a run comes from `scripts/test/main.mjs`. */
export default class FileReporter {
  onTestResult(_, { testFilePath, failureMessage, testExecError, perfStats }) {
    const failure = failureMessage || testExecError?.stack;
    const seconds = (perfStats.runtime / 1000).toFixed(1);
    process.stderr.write(`${failure ? 'FAIL' : 'PASS'} ${relative(process.cwd(), testFilePath)} (${seconds} s)\n`);
    if (failure) process.stderr.write(`${failure}\n`);
  }
}
