// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GUARDIAN, runGuardian } from '../support/interrupted/guardian-command.js';
import { makeNodeFolder } from '../support/interrupted/node-folder.js';

const PASSPHRASE = 'correct horse battery staple';
const PRELOAD = `--import=${new URL('../support/interrupted/signal-at-file.mjs', import.meta.url).href}`;

describe('when work on a share file is interrupted', () => {
  let folder: string;
  const at = (name: string): string => join(folder, name);
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-interrupted-'));
    for (const name of ['shares', 'temporary']) await mkdir(at(name));
    await makeNodeFolder(at('node'), { name: 'Ada' });
  }, 180_000);
  afterAll(() => rm(folder, { recursive: true, force: true }));

  /** Ends a command as soon as it has made something in a folder. */
  const interrupt = async (args: readonly string[], where: string, signal: NodeJS.Signals, passphrase = PASSPHRASE) => {
    const env = {
      PATH: process.env.PATH,
      TMPDIR: at('temporary'),
      WARDKEEP_TEST_SIGNAL_IN: where,
      WARDKEEP_TEST_SIGNAL: signal,
    };
    const child = spawn(process.execPath, [PRELOAD, GUARDIAN, ...args], { stdio: ['pipe', 'ignore', 'ignore'], env });
    child.stdin.end(passphrase);
    const [code] = (await once(child, 'exit')) as [number | null];
    return code;
  };
  const backUp = () => ['backup', '--dir', at('node'), '--out', at('shares/ada')];

  it('leaves no temporary file after SIGINT or SIGTERM, and cleans up after SIGKILL on the next run', async () => {
    expect(await interrupt(backUp(), at('shares'), 'SIGINT')).toBe(130);
    expect(await interrupt(backUp(), at('shares'), 'SIGTERM')).toBe(143);
    expect(await readdir(at('shares'))).toEqual([]);
    expect(await interrupt(backUp(), at('shares'), 'SIGKILL')).toBeNull();
    expect(await readdir(at('shares'))).toEqual([expect.stringMatching(/^\.ada\./)]);
    await runGuardian(backUp());
    expect(await readdir(at('shares'))).toEqual(['ada']);
  }, 180_000);

  it('leaves no temporary database after an interrupted restore --check', async () => {
    const check = ['restore', '--check', '--dir', at('none'), '--file', at('shares/ada')];
    expect(await interrupt(check, at('temporary'), 'SIGINT', '')).toBe(130);
    expect(await readdir(at('temporary'))).toEqual([]);
  }, 180_000);
});
