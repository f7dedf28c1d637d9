import { shouldInstrument } from '@jest/transform';
import LightRunner from 'jest-light-runner/child-process';
import { relative } from 'node:path';
import { clearInterval, setInterval } from 'node:timers';
import { ROOT } from '#scripts/processes.mjs';
import { COVERAGE_SWITCH } from './coverage-counters.mjs';
import { inEnvironmentOf } from './project-environment.mjs';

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

/** Runs the test files of one project outside Jest's VM, in this process or in child processes. */
class ProjectRunner extends LightRunner {
  constructor(globalConfig, isInBand) {
    super(globalConfig);
    this._runtime = isInBand ? 'main_thread' : 'child_process';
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
    // Editors find a test by its full name, for which the light runner gives only the title.
    for (const each of result.testResults) each.fullName = [...each.ancestorTitles, each.title].join(' ');
    if (result.coverage === undefined) return result;
    const isWanted = ([path]) => shouldInstrument(path, this._globalConfig, test.context.config);
    return { ...result, coverage: Object.fromEntries(Object.entries(result.coverage).filter(isWanted)) };
  }
}

/** Runs one project after the other, because each has its own environment. */
export default class Runner {
  #globalConfig;

  constructor(globalConfig) {
    this.#globalConfig = globalConfig;
  }

  async runTests(tests, ...callbacks) {
    const [watcher, , , onFailure] = callbacks;
    const { maxWorkers, watch, watchAll } = this.#globalConfig;
    const projectOf = (test) => test.context.config.displayName.name;
    // A worker that inherited `--inspect-brk` would wait for a debugger on the port that this process has.
    process.execArgv = process.execArgv.filter((option) => !option.startsWith('--inspect'));
    // The workers do not keep Jest's event loop alive, so Jest could exit without a report while it waits for one to end.
    const keepAlive = setInterval(() => undefined, 60_000);
    try {
      for (const [index, project] of [...new Set(tests.map(projectOf))].entries()) {
        if (watcher.isInterrupted()) break;
        const own = tests.filter((test) => projectOf(test) === project);
        const paths = own.map(({ path }) => relative(ROOT, path));
        // Node.js never unloads a module, so this process can serve only one project, and only once.
        const isInBand = maxWorkers === 1 && index === 0 && !watch && !watchAll;
        await inEnvironmentOf({ project, paths, isInBand }, () =>
          new ProjectRunner(this.#globalConfig, isInBand).runTests(own, ...callbacks),
        ).catch(async (error) => {
          // A failed build or set-up fails the files. If the runner threw, Jest's watcher would never run again.
          for (const test of own) await onFailure(test, error);
        });
      }
    } finally {
      clearInterval(keepAlive);
    }
  }
}
