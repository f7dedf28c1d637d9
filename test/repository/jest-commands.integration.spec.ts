// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { ROOT } from '#scripts/processes.mjs';
import { specPattern } from '#scripts/test/projects.mjs';
import { attachDebugger } from '../support/attach-debugger.js';
import { RunningCommand } from '../support/running-command.js';

const TALLY = /\d+ passed, \d+ failed/;
let folder: string;
let command: RunningCommand;

const write = (name: string, text: string) => writeFileSync(join(folder, 'libs', name), text);
const writeSpec = (name: string, text: string) =>
  write(name, `import { describe, expect, it } from '@jest/globals';\n${text}`);

/** Starts a command as an editor does, with nothing of this run's environment. */
function start(line: string, env = {}): void {
  const { PATH, HOME } = process.env;
  const words = [...line.split(' '), `--config=${join(folder, 'jest.json')}`];
  command = new RunningCommand(words, ROOT, { PATH, HOME, ...env });
}

// The checkout's own configuration, on a folder of sample specs.
beforeEach(async () => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'wardkeep-jest-')));
  mkdirSync(join(folder, 'libs'));
  const { default: config } = await import(pathToFileURL(join(ROOT, 'jest.config.js')).href);
  const projects = config.projects.map((project: { displayName: string }) => ({
    ...project,
    rootDir: folder,
    roots: [join(folder, 'libs')],
    testRegex: specPattern(project.displayName, `${folder}/`).source,
  }));
  const text = JSON.stringify({ ...config, projects }).replaceAll('<rootDir>/test/', join(ROOT, 'test/'));
  writeFileSync(join(folder, 'jest.json'), text);
});
afterEach(async () => {
  await command.interrupt();
  rmSync(folder, { recursive: true });
});

describe('npx jest', () => {
  it("gives each project the wrapper's environment and no other project's, and reports full names", async () => {
    const spec = (check: string) => `describe('a spec', () => it('has its environment', () => {
      expect(process.env.TMPDIR).toContain('wardkeep-tests-');
      expect(process.env.PATH).toContain('wardkeep/tools/bin');
      expect(process.env.NODE_OPTIONS).${check};
      expect(globalThis.hasRun).toBeUndefined();
      globalThis.hasRun = true;
    }));`;
    writeSpec('sample.integration.spec.ts', spec('toMatch(/cheaper-runtime.*fatal-warnings/)'));
    writeSpec('sample.spec.ts', spec('toBeUndefined()'));
    const report = join(folder, 'report.json');
    start(`npx jest sample --runInBand --json --outputFile=${report}`);
    expect(await command.next(TALLY)).toBe('2 passed, 0 failed');
    expect(await command.ended).toBe(0);
    expect(readFileSync(report, 'utf8')).toContain('"fullName":"a spec has its environment"');
  });

  it('fails if a title selects no test', async () => {
    writeSpec('sample.spec.ts', "it('adds', () => expect(1 + 1).toBe(2));");
    start('npx jest sample -t subtracts');
    expect(await command.ended).toBe(1);
    expect(command.output).toContain('no test is selected');
  });

  it('names a missing prerequisite', async () => {
    writeSpec('sample.browser.spec.ts', "it('adds', () => expect(1 + 1).toBe(2));");
    start('npx jest sample', { CHROMIUM: join(folder, 'missing') });
    expect(await command.ended).toBe(1);
    expect(command.output).toContain('sample.browser.spec.ts needs Chromium');
  });
});

it('test:watch runs a saved source file anew, and finds a new spec', async () => {
  write('sum.ts', 'export const sum: number = 3;');
  writeSpec('sample.spec.ts', "import { sum } from './sum.js';\nit('adds', () => expect(sum).toBe(2));");
  start('npm run test:watch -- sample --maxWorkers=1');
  expect(await command.next(TALLY)).toBe('0 passed, 1 failed');
  writeSpec('sample-new.spec.ts', "it('adds', () => expect(1 + 1).toBe(2));");
  expect(await command.next(TALLY)).toMatch(/, 1 failed/);
  write('sum.ts', 'export const sum: number = 2;');
  expect(await command.next(TALLY)).toBe('2 passed, 0 failed');
});

it('test:debug stops at a breakpoint, for longer than the time limit of the test', async () => {
  const body = 'debugger; await new Promise((resolve) => setTimeout(resolve, 5)); expect(1 + 1).toBe(2);';
  writeSpec('sample.spec.ts', `it('adds', async function adding() { ${body} }, 100);`);
  start('npm run test:debug -- sample', { NODE_OPTIONS: `--inspect-port=${await findFreePort()}` });
  const session = await attachDebugger(await command.next(/ws:\S+/));
  await session.untilPaused();
  await session.resume();
  expect(await session.untilPaused()).toBe('adding');
  await sleep(200);
  session.detach();
  expect(await command.next(TALLY)).toBe('1 passed, 0 failed');
});
