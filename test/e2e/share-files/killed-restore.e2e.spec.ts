// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { existsSync } from 'node:fs';
import { cp, mkdtemp, readdir, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { waitFor } from '../harness/wait.js';
import { kill, runGuardian, spawnGuardian, startGuardian } from '../support/interrupted/guardian-command.js';
import { backUp, makeNodeFolder } from '../support/interrupted/node-folder.js';

/** A restore takes about a second: its start-up, the transaction, the key, the configuration. */
const ALL = Array.from({ length: 40 }, (_, at) => at * 50);
const SOME = [300, 600, 800, 1000, 1300];
const DELAYS = process.env.WARDKEEP_KILLS === 'all' ? ALL : SOME;

describe('when a restore is killed at any moment', () => {
  let folder: string;
  let share: string;
  const at = (name: string): string => join(folder, name);
  const restore = ['restore', '--url', 'http://127.0.0.1:1'];

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-killed-'));
    for (const name of ['Ada', 'Bruno']) await makeNodeFolder(at(name), { name });
    share = (await backUp(at('Ada'), at('share'))).file;
  });
  afterAll(() => rm(folder, { recursive: true, force: true }));

  it('leaves the old or the new guardian with matching keys, and completes on the next run', async () => {
    const found = new Set<string>();
    for (const [position, delay] of DELAYS.entries()) {
      const dir = at(`node-${String(position)}`);
      await cp(at('Bruno'), dir, { recursive: true });
      const child = spawnGuardian([...restore, '--dir', dir, '--file', share]);
      await sleep(delay);
      await kill(child);
      // It opens the keys, and names whom they are of.
      const { header } = await backUp(dir, at(`after-${String(position)}`));
      found.add(header.guardian);
      const done = await runGuardian([...restore, '--dir', dir, '--file', share]);
      expect(done.json).toMatchObject({ header: { guardian: 'Ada' } });
      expect((await backUp(dir, at(`done-${String(position)}`))).header.guardian).toBe('Ada');
      expect((await readdir(dir)).filter((name) => /next|^\./.test(name))).toEqual([]);
    }
    expect([...found].every((name) => ['Ada', 'Bruno'].includes(name))).toBe(true);
    const { child } = await startGuardian(at('node-0'));
    await kill(child);
  }, 300_000);

  it('writes a share file with root.key.next when only the database had been replaced', async () => {
    const dir = at('between');
    await cp(at('Bruno'), dir, { recursive: true });
    await runGuardian([...restore, '--dir', dir, '--file', share]);
    await rename(join(dir, 'root.key'), join(dir, 'root.key.next'));
    await cp(join(at('Bruno'), 'root.key'), join(dir, 'root.key'));
    expect(await backUp(dir, at('of-between'))).toMatchObject({ header: { guardian: 'Ada' } });
  });

  it('lets concurrent restores either complete or throw ALREADY_RUNNING', async () => {
    const all = Array.from({ length: 4 }, () => runGuardian([...restore, '--dir', at('both'), '--file', share]));
    const answers = (await Promise.all(all)).map(({ json }) => String(json.code ?? json.header.guardian));
    // One that comes after the end of another does it again.
    expect(answers).toContain('Ada');
    expect(answers.every((answer) => ['Ada', 'ALREADY_RUNNING'].includes(answer))).toBe(true);
    expect((await backUp(at('both'), at('of-both'))).header.guardian).toBe('Ada');
  });

  it('leaves no partial share file when a backup is killed', async () => {
    // The last run is killed as soon as the file appears, so that at least one file is checked.
    for (const [position, delay] of [...DELAYS, null].entries()) {
      const out = at(`killed-${String(position)}`);
      const child = spawnGuardian(['backup', '--dir', at('Ada'), '--out', out]);
      await (delay === null ? waitFor('the share file', () => existsSync(out), 60_000) : sleep(delay));
      await kill(child);
      if (!existsSync(out)) continue;
      const looked = await runGuardian(['restore', '--check', '--dir', at('none'), '--file', out]);
      expect(looked.json).toMatchObject({ header: { guardian: 'Ada' } });
    }
  }, 300_000);
});
