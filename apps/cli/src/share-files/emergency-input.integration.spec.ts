import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { SecretBytes, systemRng } from '@wardkeep/crypto/internal';
import {
  createRescueSheet,
  encodeRescueSheet,
  printedRescueSheet,
  rootKeyFingerprint,
} from '@wardkeep/protocol/internal';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { collectPile } from './emergency-input.js';

const FILES = {
  'ada/copy.wkshare': 'age-encryption.org/v1\n-> mlkem768x25519 ',
  'ben/copy.wkshare': 'age-encryption.org/v1\n-> scrypt ',
  'ben/.DS_Store': '',
  'chen.wkshare': '{"wardkeep":"share-file"',
};
let folder: string;
const collect = (terminal: ReturnType<typeof fakeTerminal>, options = {}) =>
  collectPile({ share: [folder], passphraseFile: [], sheet: [], ...options }, terminal);

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-emergency-'));
  for (const [name, content] of Object.entries(FILES)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
});
afterAll(() => rm(folder, { recursive: true }));

test('a folder gives its files without strays, and equal names keep their paths', async () => {
  const names = (await collect(fakeTerminal())).shares.map(({ name }) => name);
  expect(names).toEqual([join(folder, 'ada/copy.wkshare'), join(folder, 'ben/copy.wkshare'), 'chen.wkshare']);
});

test('one passphrase on standard input is offered to every file', async () => {
  const { passphrases } = await collect(fakeTerminal('nine herons\n'), { passphraseFile: ['-'] });
  expect(passphrases).toEqual(['nine herons']);
});

test('a terminal asks only for what the files need, and again for a mistyped sheet', async () => {
  const about = { fingerprint: rootKeyFingerprint(SecretBytes.random(systemRng, 32)), guardian: null, storage: null };
  const sheet = createRescueSheet({ ...about, now: 0 }, systemRng);
  const [key, pasted] = [printedRescueSheet(sheet).key.join(' '), encodeRescueSheet(sheet)];
  const terminal = fakeTerminal('', [
    'nine herons',
    key.slice(0, -8),
    about.fingerprint,
    key,
    about.fingerprint,
    pasted,
  ]);
  const { shares, sheets } = await collect(terminal);
  expect(shares.map(({ passphrase }) => passphrase)).toEqual([null, 'nine herons', null]);
  expect(sheets).toEqual([`${key}\n${about.fingerprint}`, `${pasted}\n`]);
  expect(terminal.said.err).toContain('key has a typing mistake');
});

test.each([
  ['a path that does not exist', { share: ['no-such.wkshare'] }, 'FILE_UNREADABLE'],
  ['a sheet without a key', { sheet: ['-'] }, 'FILE_INVALID'],
])('%s fails before anything is read', async (_, options, code) => {
  await expect(collect(fakeTerminal('a letter'), options)).rejects.toMatchObject({ code });
});
