import { run, runCompiler, runTool } from '../processes.mjs';

/** Projects that the build does not check: it leaves out specs, and Vite only drops the types of the web apps. */
const UNBUILT_PROJECTS = ['test/tsconfig.specs.json', 'libs/ui', 'apps/admin', 'apps/portal'];
const IMPORT_RULES = 'test/repository/dependency-cruiser.mjs';

/** Checks that only read, and so can run beside the tests. Each gives an exit code. */
export const CHECKS = Object.freeze({
  async types() {
    let code = 0;
    // One checker uses the least processor time, and the tests keep the other cores busy.
    for (const project of UNBUILT_PROJECTS) code = (await runCompiler(['-p', project, '--checkers', '1'])) || code;
    return code;
  },
  format: () => runTool('oxfmt/bin/oxfmt', ['--check']),
  imports: () =>
    runTool('dependency-cruiser/bin/dependency-cruiser.mjs', ['--config', IMPORT_RULES, 'libs/*/src', 'apps/*/src']),
  lint: () => run(process.execPath, ['scripts/lint/main.mjs']),
  /** Reads which error codes the tests reached, and so runs after them. */
  codes: () => run(process.execPath, ['scripts/test/codes.mjs']),
});
