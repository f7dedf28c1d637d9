// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { background } from '../support/wardkeep.js';

jest.setTimeout(300_000);

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wkd-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

/** Runs the demo in the test's temporary folder. Sends SIGINT once its output matches `interruptAt`. */
async function demo(
  interruptAt?: RegExp,
  ...args: string[]
): Promise<{ code: number | null; said: string; errors: string }> {
  const child = spawn(process.execPath, [join(ROOT, 'test/dist/demo/demo.js'), ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, TMPDIR: folder },
  });
  let said = '';
  let errors = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text));
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    said += text;
    if (interruptAt?.test(said) === true) child.kill('SIGINT');
  });
  const [code] = (await once(child, 'close')) as [number | null];
  return { code, said, errors };
}

describe('npm run demo', () => {
  it('recovers the seed, prints timings and removes its temporary files', async () => {
    const { code, said, errors } = await demo();
    expect(errors).toBe('');
    expect(code).toBe(0);
    const [, made] = /Her newly generated seed: “(.*)”/.exec(said) ?? [];
    expect(made?.split(' ')).toHaveLength(12);
    expect(said.split(made!)).toHaveLength(3);
    expect(said).toContain('9 guesses are left');
    expect(said).toContain('fails for each of the ten pairs');
    expect(said).toContain('▍ Timings');
    expect(await readdir(folder)).toEqual([]);
  });

  it('passes the inheritance scenario and removes its temporary files', async () => {
    const { code, said, errors } = await demo(undefined, 'inheritance');
    expect(errors).toBe('');
    expect(code).toBe(0);
    expect(said).toContain('My house is for Lars, my boat for Maja.');
    expect(said).toContain('on none of the heirs’ devices');
    expect(await readdir(folder)).toEqual([]);
  });

  it.each([
    ['restore', 'Someone starts the copy of the old node'],
    ['emergency', 'No server was contacted'],
    ['reshare', 'it belongs to the previous epoch'],
  ])('passes the %s scenario and removes its temporary files', async (name, ending) => {
    const { code, said, errors } = await demo(undefined, name);
    expect(errors).toBe('');
    expect(code).toBe(0);
    expect(said).toContain(ending);
    expect(await readdir(folder)).toEqual([]);
  });

  it('removes its temporary files on SIGINT', async () => {
    const { code } = await demo(/five processes/);
    expect(code).toBe(130);
    expect(await readdir(folder)).toEqual([]);
  });
});

describe('npm run federation', () => {
  const start = (...more: string[]) =>
    background('test/dist/demo/federation.js', ['--guardians', '3', '--dir', join(folder, 'f'), '--json', ...more]);

  it('starts with one node down, and restarts from the same folder', async () => {
    const first = await start('--down', '1');
    expect(first.json).toMatchObject({ ok: true, guardians: [{ up: true }, { up: true }, { up: false }] });
    expect(first.json.invite).toMatch(/^wk1/);
    expect(first.json.guardians[0].password).toHaveLength(16);
    expect(await first.stop('SIGINT')).toBe(0);
    const again = await start();
    expect(again.json).toMatchObject({ guardians: [{ up: true, password: null }, { up: true }, { up: true }] });
    expect(again.json.guardians[0].url).toBe(first.json.guardians[0].url);
    expect(await again.stop('SIGTERM')).toBe(0);
  });

  it('skips the founding ceremony with --before-ceremony', async () => {
    const options = ['--guardians', '3', '--before-ceremony', '--dir', join(folder, 'b'), '--json'];
    const before = await background('test/dist/demo/federation.js', options);
    expect(before.json).toMatchObject({ ok: true, invite: null });
    expect(await before.stop()).toBe(0);
  });
});
