import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import * as z from 'zod';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { backupFields, readBackup } from './enrol-options.js';

const folder = mkdtempSync(join(tmpdir(), 'wardkeep-enrol-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

describe('when a secret is read from a file', () => {
  const identityFile = write('me', JSON.stringify({ surname: 'Berg', givenNames: 'Anna', dateOfBirth: '1974-08-12' }));
  const memorableFile = write('boat', 'the boat we called Margit');

  it.each([
    ['Rainy-abab-part1of2.vult', { label: ['phone'] }, { label: 'phone', fileName: 'Rainy-abab-part1of2.vult' }],
    ['will.pdf', { label: ['Will'], kind: ['will'] }, { label: 'Will', fileName: 'will.pdf' }],
    ['seed.txt', { label: ['wallet'], kind: ['bip39'] }, { label: 'wallet', fileName: 'seed.txt' }],
    ['Tre\u0301sor.kdbx', {}, { label: 'Tr\u00e9sor.kdbx' }],
    [`${'x'.repeat(100)}.kdbx`, {}, { label: `${'x'.repeat(75)}.kdbx` }],
  ])('derives the label and file name for %s', async (name, given, expected) => {
    const options = z.object(backupFields).parse({ identityFile, memorableFile, ...given });
    const { secrets } = await readBackup(options, [write(name, 'secret')], fakeTerminal());
    expect(secrets).toMatchObject([expected]);
  });

  it.each([
    ['keeps the kind of its label', ['bip39'], [], 'bip39'],
    ['takes the kind that is given', ['bip39'], ['file'], 'file'],
    ['is a file if its label is new', [], [], 'file'],
    ['is a file if its label had two kinds', ['bip39', 'nsec'], [], 'file'],
    ['is a file if it is no longer a Fedimint wallet', ['fedimint-wallet'], [], 'file'],
  ])('in a renewal, %s', async (_, earlierKinds, kind, expected) => {
    const options = z.object(backupFields).parse({ identityFile, memorableFile, kind });
    const earlier = [{ label: 'other', kind: 'will' }, ...earlierKinds.map((each) => ({ label: 'seed', kind: each }))];
    const before = { openers: 'recovery', unlock: null, secrets: earlier } as const;
    const { secrets } = await readBackup(options, [write('seed', 'secret')], fakeTerminal(), before);
    expect(secrets).toMatchObject([{ kind: expected }]);
  });

  it.each(['label', 'kind'])('refuses a surplus --%s', async (name) => {
    const options = z.object(backupFields).parse({ identityFile, memorableFile, [name]: ['my', 'wallet'] });
    await expect(readBackup(options, [write('seed', 'secret')], fakeTerminal())).rejects.toMatchObject({
      code: 'USAGE',
      message: expect.stringContaining(`--${name} has 2 values, but --secret-file has 1`),
    });
  });

  it.each(['delay', 'approvals'])('refuses --%s for a will', async (name) => {
    const options = z.object(backupFields).parse({ identityFile, path: 'inheritance', [name]: '3' });
    await expect(readBackup(options, [write('will', 'secret')], fakeTerminal())).rejects.toThrow(
      `--${name} is for your own recovery`,
    );
  });

  it('reads the numbers and the date of birth of a Persian keyboard', async () => {
    const typed = write('fa', JSON.stringify({ surname: 'Berg', givenNames: 'Anna', dateOfBirth: '۱۹۷۴-۰۸-۱۲ ' }));
    const options = z.object(backupFields).parse({ identityFile: typed, memorableFile, delay: '۶۰' });
    expect(await readBackup(options, [write('seed', 'secret')], fakeTerminal())).toMatchObject({
      identity: { dateOfBirth: '1974-08-12' },
      policy: { delaySeconds: 60 },
    });
  });

  it.each([
    [{}, true],
    [{ label: ['Seed'] }, false],
    [{ kind: ['file'] }, false],
  ])('in a renewal with %j, warns of a lost kind: %s', async (given, isWarned) => {
    const options = z.object(backupFields).parse({ identityFile, memorableFile, ...given });
    const before = { openers: 'recovery', unlock: null, secrets: [{ label: 'Seed', kind: 'bip39' }] } as const;
    const terminal = fakeTerminal();
    await readBackup(options, [write('seed.txt', 'secret')], terminal, before);
    expect(terminal.said.err.includes('“Seed” was of kind bip39')).toBe(isWarned);
  });
});
