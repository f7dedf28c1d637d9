import { relative } from 'node:path';
import { clearInterval, setInterval } from 'node:timers';

/** Prints one line a file, and its failures. The summary of a run comes from `scripts/test/main.mjs`. */
export default class FileReporter {
  #keepAlive;

  /** The runner's workers do not keep Jest's event loop alive, so Jest could exit without a report while it waits for one to end. */
  onRunStart() {
    this.#keepAlive = setInterval(() => undefined, 60_000);
  }

  onRunComplete() {
    clearInterval(this.#keepAlive);
  }

  onTestResult(_, { testFilePath, failureMessage, testExecError, perfStats }) {
    const failure = failureMessage || testExecError?.stack;
    const seconds = (perfStats.runtime / 1000).toFixed(1);
    process.stderr.write(`${failure ? 'FAIL' : 'PASS'} ${relative(process.cwd(), testFilePath)} (${seconds} s)\n`);
    if (failure) process.stderr.write(`${failure}\n`);
  }
}
