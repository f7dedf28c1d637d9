import { shouldInstrument } from '@jest/transform';
import LightRunner from 'jest-light-runner/child-process';
import { relative } from 'node:path';
import { clearInterval, setInterval } from 'node:timers';
import { ROOT } from '#scripts/processes.mjs';
import { COVERAGE_SWITCH } from './coverage-counters.mjs';
import { inEnvironmentOf } from './project-environment.mjs';

/** Runs the test files of one project outside Jest's VM, in this process or in child processes. */
function runProject(globalConfig, isInBand, tests, [watcher, onStart, onResult, onFailure]) {
  process.env[COVERAGE_SWITCH] = String(globalConfig.collectCoverage);
  // The light runner's constructor takes one worker to mean this process, but a single child process is needed too.
  const config = { ...globalConfig, maxWorkers: isInBand ? 1 : Infinity };
  const runner = new LightRunner(config);
  config.maxWorkers = globalConfig.maxWorkers;
  const report = (test, result) => onResult(test, completed(result, globalConfig, test.context.config));
  return runner.runTests(tests, watcher, onStart, report, onFailure);
}

/** Workers count in every source file, so Jest's settings on which files to cover are applied to their results. */
function completed(result, globalConfig, projectConfig) {
  // Editors find a test by its full name, for which the light runner gives only the title.
  for (const each of result.testResults) each.fullName = [...each.ancestorTitles, each.title].join(' ');
  if (result.coverage === undefined) return result;
  const isWanted = ([path]) => shouldInstrument(path, globalConfig, projectConfig);
  return { ...result, coverage: Object.fromEntries(Object.entries(result.coverage).filter(isWanted)) };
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
          runProject(this.#globalConfig, isInBand, own, callbacks),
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
