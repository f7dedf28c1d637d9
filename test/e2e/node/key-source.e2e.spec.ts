// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { createRootKeyFile, KeySource, RootKey } from '@wardkeep/guardian/dist/platform/keystore/index.js';
import type { KeySourceRequest } from '@wardkeep/operator';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';
import {
  background,
  mustSucceed,
  WARDKEEP,
  wardkeep,
  wardkeepText,
  type Background,
  type Json,
} from '../support/wardkeep.js';

jest.setTimeout(180_000);

const PASSPHRASE = 'nine herons over the old mill';
let folder = '';

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-key-source-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

describe('when a change of key source is killed at every step', () => {
  const program = join(ROOT, 'test/dist/faults/change-key-source.js');
  const killer = pathToFileURL(join(ROOT, 'test/faults/kill-at-write.mjs')).href;
  const snapshots = pathToFileURL(join(ROOT, 'test/e2e/support/interrupted/snapshot-at-write.mjs')).href;
  const sourceOf = (node: string): KeySource =>
    new KeySource({ folder: node, keyFile: join(node, 'root.key') }, systemRng);

  /** Runs the change with one of the two preloads, and returns the lines that it printed. */
  async function changeIn(node: string, request: KeySourceRequest, preload: string, killAt = 0): Promise<string[]> {
    const env = { ...process.env, WARDKEEP_TEST_KILL_IN: node, WARDKEEP_TEST_KILL_AT: String(killAt) };
    const child = spawn(process.execPath, [`--import=${preload}`, program, node, JSON.stringify(request)], { env });
    let said = '';
    let errors = '';
    child.stdout.on('data', (chunk: Buffer) => (said += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
    const [code, signal] = (await once(child, 'close')) as [number | null, string | null];
    if (code !== 0 && signal !== 'SIGKILL') throw new Error(errors);
    return said.split('\n').filter((line) => line !== '');
  }

  const rootBy = async (node: string, secrets: readonly string[]): Promise<Buffer | null> => {
    const source = sourceOf(node);
    try {
      return Buffer.from(((await source.findAtStart()) ?? (await source.open(secrets))).reveal());
    } catch (error) {
      if ((error as { code?: string }).code?.startsWith('UNSEAL_') === true) return null;
      throw error;
    }
  };

  it('always leaves a root key that opens with the old or the new key source', async () => {
    let before = join(folder, 'made');
    await mkdir(before);
    await createRootKeyFile(join(before, 'root.key'), systemRng);
    const root = Buffer.from((await RootKey.load(join(before, 'root.key'))).reveal());
    let present: readonly string[] = [];
    const steps: number[] = [];
    for (const next of [
      { kind: 'unseal-keys', count: 2, needed: 2 },
      { kind: 'passphrase', passphrase: PASSPHRASE },
      { kind: 'file' },
    ] as const) {
      const [node, killed] = [join(folder, `to-${next.kind}`), join(folder, `killed-${next.kind}`)];
      for (const copy of [node, killed]) await cp(before, copy, { recursive: true });
      const request = { present: [...present], next };
      const lines = await changeIn(node, request, snapshots);
      const shownAt = lines.findIndex((line) => line !== 'snapshot');
      const following = next.kind === 'passphrase' ? [PASSPHRASE] : (JSON.parse(lines[shownAt] ?? '') as string[]);
      const stateAt = (step: number): string => (step === lines.length ? node : `${node}-${String(step)}`);
      // A real kill before the last step leaves as many files as the snapshot of that step has.
      await changeIn(killed, request, killer, lines.length - 1);
      expect(await readdir(killed)).toHaveLength((await readdir(stateAt(lines.length - 1))).length);
      for (let step = 1; step <= lines.length; step++) {
        const state = stateAt(step);
        const known = next.kind === 'passphrase' || step > shownAt ? following : [];
        const opened = [await rootBy(state, present), await rootBy(state, known)];
        expect([next.kind, step, opened.some((found) => found?.equals(root))]).toEqual([next.kind, step, true]);
        expect(opened.every((found) => found === null || found.equals(root))).toBe(true);
        const { kind } = await sourceOf(state).current();
        expect([next.kind, step, existsSync(join(state, 'root.key'))]).toEqual([next.kind, step, kind === 'file']);
      }
      expect((await sourceOf(node).current()).kind).toBe(next.kind);
      steps.push(lines.length - 1);
      [before, present] = [node, following];
    }
    // Four for each file that is replaced; the first change also reads the key file, and removes it.
    expect(steps).toEqual([14, 8, 8]);
  });
});

describe("when operators manage a node's key source on the command line", () => {
  let node: Background;
  let keys: string[] = [];
  let cancelled: string[] = [];
  const dir = (): string => join(folder, 'node');
  const guardian = (...args: string[]): Promise<Json> => mustSucceed('guardian', ...args, '--dir', dir());
  const withInput = async (input: string, ...args: string[]) => wardkeep(['guardian', ...args, '--dir', dir()], input);
  const start = async (): Promise<void> => {
    node = await background(WARDKEEP, ['guardian', 'start', '--dir', dir(), '--json']);
  };

  beforeAll(async () => {
    await mustSucceed('guardian', 'init', '--dir', dir(), '--name', 'Ada', '--url', 'http://127.0.0.1:1');
    await start();
  });
  afterAll(() => node.stop());

  it('seals the node even if that cannot be saved, and warns not to restart it', async () => {
    // Nothing is written over a folder.
    const file = join(dir(), 'key-source.json');
    await mkdir(file);
    const sealed = await wardkeepText(['guardian', 'seal', '--dir', dir()]);
    expect([sealed.code, sealed.stdout]).toEqual([0, expect.stringContaining('Do not restart the node')]);
    await rm(file, { recursive: true });
    expect(await guardian('unseal')).toEqual({ ok: true, sealed: false });
  });

  it('switches to unseal keys once each is typed back', async () => {
    expect(await guardian('key-source', 'show')).toMatchObject({ kind: 'file', change: null });
    const set = ['key-source', 'set', 'unseal-keys', '--count', '3', '--needed', '2'];
    ({ unsealKeys: cancelled } = await guardian(...set));
    expect(cancelled).toHaveLength(3);
    expect(await guardian('key-source', 'cancel')).toMatchObject({ kind: 'file', change: null });
    const { stdout: printed } = await wardkeepText(['guardian', ...set, '--dir', dir()]);
    keys = printed.match(/wu1\w+/g)!;
    const some = await withInput(`${keys[0]!}\n`, 'key-source', 'verify', '--secrets-file', '-');
    expect(some.json).toMatchObject({ kind: 'file', change: { verified: 1, count: 3 } });
    const all = await withInput(printed, 'key-source', 'verify', '--secrets-file', '-');
    expect(all.json).toMatchObject({ kind: 'unseal-keys', needed: 2, count: 3, change: null, keyFileLeft: false });
  });

  it('starts sealed, and unseals with a threshold of distinct current keys', async () => {
    await node.stop();
    await start();
    expect(node.json).toMatchObject({ ok: true, sealed: true });
    const refused = await wardkeepText(['guardian', 'status', '--dir', dir()]);
    expect([refused.code, refused.stderr]).toEqual([7, expect.stringContaining('wardkeep guardian unseal --dir DIR')]);
    expect(await guardian('card')).toMatchObject({ name: 'Ada' });
    const first = await withInput(`${keys[1]!}\n${keys[1]!}\n`, 'unseal', '--secrets-file', '-');
    expect(first.json).toEqual({ ok: true, sealed: true, given: 1, needed: 2 });
    const empty = await withInput('', 'unseal', '--secrets-file', '-');
    expect([empty.code, empty.json.code]).toEqual([2, 'FILE_INVALID']);
    const outdated = await withInput(cancelled.join('\n'), 'unseal', '--secrets-file', '-');
    expect(outdated).toMatchObject({ code: 7, json: { code: 'UNSEAL_REFUSED', sealed: true, given: 1, needed: 2 } });
    const second = await withInput(keys[2]!, 'unseal', '--secrets-file', '-');
    expect(second.json).toEqual({ ok: true, sealed: false });
    expect((await wardkeepText(['guardian', 'status', '--dir', dir()])).code).toBe(0);
  });

  it('seals on command, and switches to a passphrase', async () => {
    expect(await guardian('seal')).toEqual({ ok: true, sealed: true, opensAtStart: false });
    await withInput(keys.join('\n'), 'unseal', '--secrets-file', '-');
    const files = { present: join(folder, 'present'), passphrase: join(folder, 'passphrase') };
    await writeFile(files.present, keys.slice(1).join('\n'));
    const set = ['key-source', 'set', 'passphrase', '--current-file', files.present, '--passphrase-file'];
    await writeFile(files.passphrase, `${PASSPHRASE} in Zürich\n`, 'latin1');
    expect((await withInput('', ...set, files.passphrase)).json.message).toContain('not UTF-8');
    await writeFile(files.passphrase, `\ufeff${PASSPHRASE}\r\n`, 'utf16le');
    expect(await guardian(...set, files.passphrase)).toMatchObject({ kind: 'passphrase', change: null });
    await guardian('seal');
    const wrong = await withInput('nine herons over the new mill', 'unseal', '--secrets-file', '-');
    expect([wrong.code, wrong.json.code]).toEqual([7, 'UNSEAL_REFUSED']);
    expect((await withInput(PASSPHRASE, 'unseal', '--secrets-file', '-')).json).toMatchObject({ sealed: false });
    const kept = await readFile(join(dir(), 'key-source.json'), 'utf8');
    for (const secret of [PASSPHRASE, ...keys]) expect(kept).not.toContain(secret);
  });

  it('writes a share file while unsealed, and throws SEALED while sealed or stopped', async () => {
    const out = join(folder, 'open.wkshare');
    const backUp = async () => withInput(`${PASSPHRASE} \r\n\r\n`, 'backup', '--out', out, '--passphrase-file', '-');
    expect((await backUp()).json).toMatchObject({ ok: true, file: out, header: { guardian: 'Ada' } });
    const looked = await wardkeep(['guardian', 'restore', out, '--check', '--passphrase-file', '-'], PASSPHRASE);
    expect(looked.json).toMatchObject({ ok: true, header: { guardian: 'Ada' } });
    await rm(out);
    await guardian('seal');
    expect(await backUp()).toMatchObject({ code: 7, json: { code: 'SEALED' } });
    await node.stop();
    expect(await backUp()).toMatchObject({ code: 7, json: { code: 'SEALED' } });
    const other = join(folder, 'other');
    const made = await mustSucceed(
      'guardian',
      'init',
      '--dir',
      other,
      '--name',
      'Bruno',
      '--url',
      'http://127.0.0.1:1',
    );
    expect(made.database).toBe(`SQLite file ${join(other, 'guardian.db')}`);
    await mustSucceed('guardian', 'backup', '--dir', other, '--out', out, '--unencrypted');
    const restore = ['guardian', 'restore', out, '--unencrypted', '--dir', dir()];
    // It is in no federation yet: nothing is lost, and nobody has to open it for that.
    const restored = await wardkeepText(restore);
    expect([restored.code, restored.stdout]).toEqual([0, expect.stringContaining('Bruno, not in a federation yet')]);
    expect(restored.stdout).toContain('so the node unseals automatically');
    expect(restored.stdout).toContain(`wardkeep guardian key-source set passphrase --dir ${dir()}`);
  });
});
