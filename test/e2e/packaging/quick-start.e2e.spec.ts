// @tier ci
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';
import { background, type Background } from '../support/wardkeep.js';

jest.setTimeout(120_000);

let folder = '';
let federation: Background;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-quick-start-'));
  const options = ['--guardians', '5', '--delay', '1', '--dir', join(folder, 'federation'), '--json'];
  federation = await background('test/dist/demo/federation.js', options);
});
afterAll(async () => {
  await federation.stop('SIGINT');
  await rm(folder, { recursive: true, force: true });
});

async function quickStart(): Promise<string> {
  const page = await readFile(join(ROOT, 'docs/getting-started.md'), 'utf8');
  const [, block] = /<!-- quick-start:[^>]*-->\s*```sh\n(.*?)\n```/s.exec(page) ?? [];
  if (block === undefined) throw new Error('docs/getting-started.md has no quick start');
  return block;
}

describe('when the quick start is run exactly as written', () => {
  it('ends with the secret, byte for byte', async () => {
    const script = await quickStart();
    const { stdout } = await promisify(execFile)('bash', ['-euo', 'pipefail', '-c', script], {
      cwd: ROOT,
      env: { ...process.env, FEDERATION: join(folder, 'federation'), TMPDIR: folder },
    });
    expect(stdout.trim().split('\n').at(-1)).toBe('the same, byte for byte');
  });
});
