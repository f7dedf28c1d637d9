import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SecretFiles } from './secret-files.js';

let folder = '';
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-secrets-'));
});
afterEach(() => rm(folder, { recursive: true }));

const out = (): string => join(folder, 'seed');
const secrets = [Buffer.from('one'), Buffer.from('two'), Buffer.from('three')];
const labels = ['Savings.vult', 'Savings.vult', '../.profile'];

describe('when several secrets are written', () => {
  it('writes each to a file with mode 0600, and leaves no temporary file', async () => {
    const places = await SecretFiles.reserve(out(), 64);
    const names = await places.write(secrets, labels);
    expect(names).toEqual(['seed', 'seed.2', 'seed.3'].map((name) => join(folder, name)));
    expect(await Promise.all(names.map((name) => readFile(name, 'utf8')))).toEqual(['one', 'two', 'three']);
    for (const name of names) expect((await stat(name)).mode & 0o777).toBe(0o600);
    expect((await readdir(folder)).sort()).toEqual(['seed', 'seed.2', 'seed.3']);
  });

  it('names files in a folder by label, without escaping the folder or overwriting', async () => {
    await writeFile(join(folder, 'Savings.vult'), 'old');
    const names = await (await SecretFiles.reserve(folder, 64)).write(secrets, labels);
    expect(names).toEqual(['Savings.2.vult', 'Savings.3.vult', '__.profile'].map((name) => join(folder, name)));
    expect(await readFile(join(folder, 'Savings.vult'), 'utf8')).toBe('old');
    expect((await readdir(folder)).sort()).toEqual(['Savings.2.vult', 'Savings.3.vult', 'Savings.vult', '__.profile']);
  });

  it.each([
    [
      ['遺'.repeat(80), 'Seed', 'seed'],
      ['遺'.repeat(80), 'Seed', 'seed.2'],
    ],
    [
      ['nul.txt', 'notes. ', '..'],
      ['_nul.txt', 'notes_', '_'],
    ],
  ])('gives %j names that are valid and distinct on every file system', async (...[own, expected]) => {
    const names = await (await SecretFiles.reserve(folder, 64)).write(secrets, own);
    expect(names).toEqual(expected.map((name) => join(folder, name)));
  });

  it('throws FILE_EXISTS on reservation if a numbered file name is taken', async () => {
    await writeFile(join(folder, 'seed.2'), 'old');
    await expect(SecretFiles.reserve(out(), 64)).rejects.toMatchObject({ code: 'FILE_EXISTS' });
    expect(await readdir(folder)).toEqual(['seed.2']);
  });

  it('throws FILE_EXISTS for a pipe, which would not store them', async () => {
    execFileSync('mkfifo', [out()]);
    await expect(SecretFiles.reserve(out(), 64)).rejects.toMatchObject({ code: 'FILE_EXISTS' });
    expect((await stat(out())).isFIFO()).toBe(true);
    expect(await readdir(folder)).toEqual(['seed']);
  });

  it('throws FILE_EXISTS and writes none when a later name was taken meanwhile', async () => {
    const places = await SecretFiles.reserve(out(), 64);
    await writeFile(join(folder, 'seed.3'), 'old');
    await expect(places.write(secrets, labels)).rejects.toMatchObject({ code: 'FILE_EXISTS' });
    expect(await readdir(folder)).toEqual(['seed.3']);
    expect(await readFile(join(folder, 'seed.3'), 'utf8')).toBe('old');
  });

  it('reserves disk space beforehand, and frees it if nothing is written', async () => {
    const places = await SecretFiles.reserve(out(), 64);
    const [held = ''] = await readdir(folder);
    expect((await stat(join(folder, held))).size).toBeGreaterThan(65_536);
    await places.release();
    expect(await readdir(folder)).toEqual([]);
  });

  it('removes temporary files that a killed command left', async () => {
    await writeFile(join(folder, '.seed.01234567-89ab-cdef-0123-456789abcdef'), 'half of the se');
    await (await SecretFiles.reserve(out(), 64)).write(secrets.slice(0, 1), labels);
    expect(await readdir(folder)).toEqual(['seed']);
  });

  it('throws FILE_UNREADABLE without the folder', async () => {
    const lost = SecretFiles.reserve(join(folder, 'none', 'seed'), 64);
    await expect(lost).rejects.toMatchObject({ code: 'FILE_UNREADABLE' });
  });
});
