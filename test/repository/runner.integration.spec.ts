// @tier ci
import { expect, it } from '@jest/globals';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';

/** Each worker is handed its file a second later than the one before, so the first asks for its configuration alone. */
const STAGGER = `
const { emit } = process;
const delayMs = 1000 * Number(process.env.TINYPOOL_WORKER_ID);
process.emit = (event, ...args) => {
  if (event !== 'message' || args[0]?.source !== 'port') return emit.call(process, event, ...args);
  setTimeout(() => emit.call(process, event, ...args), delayMs);
  return true;
};`;

it('runs the file of a worker that starts later than the others', async () => {
  const files = ['test/repository/tally.spec.ts', 'test/repository/top-level.spec.ts'];
  const options = ['--selectProjects', 'unit', '--maxWorkers', '2', '--runTestsByPath', ...files];
  const { stderr } = await promisify(execFile)(process.execPath, ['node_modules/jest/bin/jest.js', ...options], {
    cwd: ROOT,
    env: { ...process.env, NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(STAGGER)}` },
    timeout: 100_000,
  });
  for (const file of files) expect(stderr).toContain(`PASS ${file}`);
});
