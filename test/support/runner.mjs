import { shouldInstrument } from '@jest/transform';
import LightRunner from 'jest-light-runner/child-process';
import { COVERAGE_SWITCH } from './coverage-counters.mjs';

/*
 * jest-light-runner 0.7 answers one worker's request for its configuration by sending it to every worker, once. A worker that
 * is not listening yet then waits for ever, before any time limit applies. The release that fixes this needs Node.js 22.
 */

/** A Tinypool channel for one test file, which answers only the worker that runs that file. */
function privateChannel(workerData) {
  let reply;
  return {
    onMessage: (listener) => (reply = listener),
    postMessage(message) {
      if (message === 'jest-light-runner-get-worker-data') reply({ type: 'jest-light-runner-worker-data', workerData });
    },
  };
}

/** Runs test files in child processes, outside Jest's VM. */
export default class Runner extends LightRunner {
  constructor(globalConfig) {
    super(globalConfig);
    process.env[COVERAGE_SWITCH] = String(globalConfig.collectCoverage);
    const { _runtime: runtime, _testRunners: pools } = this;
    if (runtime !== 'child_process') return;
    const register = pools.set.bind(pools);
    pools.set = (projectConfig, { pool }) =>
      register(projectConfig, {
        pool,
        run: ({ path }) => pool.run(path, { channel: privateChannel({ globalConfig, projectConfig, runtime }) }),
      });
  }

  /** Workers count in every source file, so Jest's settings on which files to cover are applied to their results. */
  async _runTest(test) {
    const result = await super._runTest(test);
    if (result.coverage === undefined) return result;
    const isWanted = ([path]) => shouldInstrument(path, this._globalConfig, test.context.config);
    return { ...result, coverage: Object.fromEntries(Object.entries(result.coverage).filter(isWanted)) };
  }
}
