import { url as inspectorUrl } from 'node:inspector';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ModernFakeTimers } from '@jest/fake-timers';
import { getState } from 'jest-circus';

/*
 * Stands in for `@jest/globals` under jest-light-runner, and adds what that runner lacks: time limits, asynchronous fake
 * timers, and clean-up between the files of a worker. It also fails a test that ends without having made an assertion.
 */

/** Generous, because real processes take as long as the machine needs. Its only job is to end a test that hangs. */
const DEFAULT_TIMEOUT_MS = 120_000;

const { setTimeout: startTimer, clearTimeout: stopTimer, jest: lightJest } = globalThis;
const timers = new ModernFakeTimers({ config: { fakeTimers: {} }, global: globalThis });

export const { describe, expect } = globalThis;

/** Settings of the test file that is being loaded, by its root block. */
const files = new WeakMap();

function currentFile() {
  const { rootDescribeBlock } = getState();
  if (!files.has(rootDescribeBlock)) {
    files.set(rootDescribeBlock, { timeoutMs: DEFAULT_TIMEOUT_MS });
    lightJest.restoreAllMocks();
    timers.useRealTimers();
  }
  return files.get(rootDescribeBlock);
}

/** As under Jest's own runner, a rejection is an error only if it is still unhandled when a test or hook ends. */
const unhandled = new Map();
process.on('unhandledRejection', (reason, promise) => unhandled.set(promise, reason));
process.on('rejectionHandled', (promise) => unhandled.delete(promise));

async function throwUnhandled() {
  // Node.js reports both events after the pending microtasks.
  await nextTurn();
  if (unhandled.size === 0) return;
  const [cause] = unhandled.values();
  unhandled.clear();
  throw new Error('a rejection was not handled', { cause });
}

async function withinTime(work, timeoutMs) {
  let timer;
  const timeout = new Promise((_, reject) => {
    // A test may stand at a breakpoint for any time.
    if (inspectorUrl() !== undefined) return;
    timer = startTimer(() => reject(new Error(`exceeded the time limit of ${timeoutMs} ms`)), timeoutMs);
  });
  try {
    await Promise.race([work(), timeout]);
    await throwUnhandled();
  } catch (error) {
    // The runner prints only the stack, and cannot report a value that has none.
    const reported = error instanceof Error ? error : new Error(`threw ${String(error)}`);
    for (let { cause } = reported; cause instanceof Error; { cause } = cause)
      reported.stack += `\ncause: ${cause.stack}`;
    throw reported;
  } finally {
    stopTimer(timer);
  }
}

function limited(work, timeoutMs) {
  const file = currentFile();
  return (...args) => withinTime(() => work(...args), timeoutMs ?? file.timeoutMs);
}

const asserting =
  (test) =>
  async (...args) => {
    expect.setState({ assertionCalls: 0 });
    await test(...args);
    if (expect.getState().assertionCalls === 0) throw new Error('the test made no assertion');
  };

const testWith = (declare) => (title, test, timeoutMs) => declare(title, limited(asserting(test), timeoutMs));
const withEach = (declare) => Object.assign(testWith(declare), { each: (table) => testWith(declare.each(table)) });

export const it = Object.assign(withEach(globalThis.it), {
  skip: withEach(globalThis.it.skip),
  only: withEach(globalThis.it.only),
});
export const test = it;

const hookWith = (declare) => (hook, timeoutMs) => declare(limited(hook, timeoutMs));
export const beforeAll = hookWith(globalThis.beforeAll);
export const beforeEach = hookWith(globalThis.beforeEach);
export const afterAll = hookWith(globalThis.afterAll);
export const afterEach = hookWith(globalThis.afterEach);

export const jest = {
  fn: lightJest.fn,
  spyOn: lightJest.spyOn,
  restoreAllMocks: lightJest.restoreAllMocks,
  setTimeout: (ms) => void (currentFile().timeoutMs = ms),
  useFakeTimers: (options) => timers.useFakeTimers(options),
  useRealTimers: () => timers.useRealTimers(),
  advanceTimersByTimeAsync: (ms) => timers.advanceTimersByTimeAsync(ms),
};
