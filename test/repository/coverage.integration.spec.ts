// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';

const SIGN = `const Marked = (..._: unknown[]): void => undefined;
@Marked
export class Sign {
  constructor(@Marked private readonly value: number) {}
  toString(): string {
    if (this.value < 0)
      return '-';
    return '+';
  }
}`;
const SPEC = `import { expect, it } from '@jest/globals';
import { Sign } from './sign.js';
import { ONE } from './one.fixture.js';
it('is positive', () => expect(String(new Sign(ONE))).toBe('+'));`;

/** There are more specs than workers, so two of them share a module's counters. */
const SOURCES = {
  'sign.ts': SIGN,
  'unused.ts': 'export const unused: number = 1;',
  'one.fixture.ts': 'export const ONE = 1;',
  'a.spec.ts': SPEC,
  'b.spec.ts': SPEC,
  'c.spec.ts': SPEC,
};

let folder = '';

// A small package, tested with the checkout's own configuration.
beforeAll(async () => {
  folder = await realpath(await mkdtemp(join(tmpdir(), 'wardkeep-coverage-')));
  await mkdir(join(folder, 'libs/sample/src'), { recursive: true });
  for (const [name, text] of Object.entries(SOURCES)) await writeFile(join(folder, 'libs/sample/src', name), text);
  const { default: config } = await import(pathToFileURL(join(ROOT, 'jest.config.js')).href);
  const jest = {
    ...config,
    projects: [{ ...config.projects[0], rootDir: folder, roots: [folder], testRegex: 'spec.ts$' }],
  };
  const manifest = JSON.stringify({ jest }).replaceAll('<rootDir>/test/support', join(ROOT, 'test/support'));
  await writeFile(join(folder, 'package.json'), manifest);
});
afterAll(() => rm(folder, { recursive: true, force: true }));

/** @returns The table's rows for files: name, percentages of statements, branches, functions and lines, and uncovered lines. */
async function cover(...options: string[]): Promise<string[]> {
  const args = [join(ROOT, 'node_modules/jest/bin/jest.js'), '--coverage', ...options];
  const env = { ...process.env, FORCE_COLOR: '0' };
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder, env });
  const rows = stdout.split('\n').filter((line) => line.includes('.ts'));
  return rows.map((row) => row.replace(/[\s|]+/g, ' ').trim());
}

describe('jest --coverage', () => {
  it('names the uncovered line of a source file, and counts each call once', async () => {
    expect(await cover('--maxWorkers=2')).toEqual(['sign.ts 80 50 100 75 7']);
    expect(await readFile(join(folder, 'coverage/lcov.info'), 'utf8')).toContain('\nDA:8,3\n');
  });

  it('also lists a file of --collectCoverageFrom that no test loads, without workers and with a JSON report', async () => {
    const rows = await cover('--runInBand', '--json', '--outputFile=report.json', '--collectCoverageFrom=libs/**');
    expect(rows).toEqual(['sign.ts 80 50 100 75 7', 'unused.ts 0 100 100 0 1']);
  });
});
