import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, jest } from '@jest/globals';
import { encodeBech32m, fromUtf8, SecretBytes } from '@wardkeep/crypto/internal';
import { encodeFedimintWallet } from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { SecretFiles, writeSecrets, writtenLines } from '../release/secret-files.js';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { backupFields, readBackup } from './enrol-options.js';

const folder = mkdtempSync(join(tmpdir(), 'wardkeep-warnings-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const identityFile = write('me', JSON.stringify({ surname: 'Berg', givenNames: 'Anna', dateOfBirth: '1974-08-12' }));
const memorableFile = write('boat', 'the boat we called Margit');

async function read(file: string, given: object = {}, answers?: string[]) {
  const terminal = fakeTerminal('', answers);
  const options = z.object(backupFields).parse({ identityFile, memorableFile, ...given });
  const { secrets, secretWarnings } = await readBackup(options, [file], terminal);
  const texts = secrets.map(({ bytes }) => Buffer.from(bytes.reveal()).toString());
  return { secrets, texts, codes: secretWarnings.map(({ code }) => code), ...terminal.said };
}

const MISTYPED = 'video pause video deny pelican error assume trap tiger vibrant remind tumble\n';

describe('when a secret file has a mistake', () => {
  it.each([
    ['seed.txt', ['bip39'], MISTYPED],
    ['without-kind.txt', [], MISTYPED],
    ['key.txt', ['nsec'], 'nsec165q80stffjzwuakq5xyrqa32l7tdn4efuhqyn029ecwj6j6u75ksy2rqsc'],
    ['Will.gdoc', ['will'], '{"doc_id":"1"}'],
  ])('refuses %s without quoting it', async (name, kind, content) => {
    const message = expect.not.stringContaining(content.slice(0, 8));
    await expect(read(write(name, content), { kind })).rejects.toMatchObject({ code: 'SECRET_BROKEN', message });
  });

  it.each([
    ['public.txt', 'nsec', 'npub10elfcs4fr0l0r8af98jlmgdh9c8tcxjvz9qkw038js35mp4dma8qzvjptg', 'public-key'],
    ['address.txt', 'file', '1NhPMnFbEjAX7ZAotC4uotB3yT5e24b3qp\n', 'address-only'],
    ['typo.txt', 'note', MISTYPED, 'wrong-word'],
  ])('warns about %s without quoting it, and keeps it unchanged', async (name, kind, content, code) => {
    const { codes, texts, out, err } = await read(write(name, content), { kind: [kind] });
    expect({ codes, texts, out }).toEqual({ codes: [code], texts: [content], out: '' });
    expect(err).toContain(`Warning about “${name}”`);
    expect(err).not.toContain(content.slice(0, 8));
  });

  it('warns about a database only while its journal holds data, also through a symbolic link', async () => {
    const link = join(folder, 'link');
    symlinkSync(write('purse.sqlite3', 'SQLite format 3\0\u0002\0\u0002\u0002'), link);
    write('purse.sqlite3-wal', 'changes');
    expect((await read(link)).codes).toEqual(['database-in-use']);
    write('purse.sqlite3-wal', '');
    expect((await read(link)).codes).toEqual([]);
  });
});

it('says of any file, whatever its format, that heirs also need its password', async () => {
  const wallet = write('default_wallet', Buffer.from(`BIE1${'locked '.repeat(40)}`).toString('base64'));
  expect(await read(wallet)).toMatchObject({ codes: [], err: expect.stringContaining('your heirs will also need') });
  expect((await read(write('pin.txt', '1234'), { kind: ['note'] })).err).not.toContain('password');
});

describe('when two formats fit a seed', () => {
  const seed = 'couch fancy holiday unit thrive scene balance satisfy bulb will soul approve';
  const file = write('both.txt', seed);

  it('asks for the wallet app on a terminal, and saves the answer', async () => {
    expect(await read(file, {}, ['Electrum'])).toMatchObject({ texts: [seed, 'Electrum'], codes: [] });
  });

  it('warns and continues without an answer or a terminal', async () => {
    expect(await read(file, {}, [''])).toMatchObject({ texts: [seed], codes: ['two-formats'] });
    expect(await read(file)).toMatchObject({ texts: [seed], codes: ['two-formats'] });
  });

  it('does not ask after --wallet-app, and prints only that name when the secrets are written', async () => {
    const { secrets, err } = await read(file, { walletApp: 'Sparrow' }, []);
    expect(err).not.toMatch(/two kinds/);
    const written = await writeSecrets(secrets, await SecretFiles.reserve(join(folder, 'out'), 2));
    expect(written.map(({ walletApp }) => walletApp)).toEqual([undefined, 'Sparrow']);
    expect(writtenLines(written)).toContain('Restore the wallet in this app: Sparrow');
  });
});

it('doubts a seed that fits only Electrum, unless that is the wallet app', async () => {
  const file = write('typo.txt', 'legal winner thank year bid sausage worth useful legal winner thank yellow');
  expect((await read(file)).codes).toEqual(['maybe-electrum']);
  expect((await read(file, { walletApp: 'Sparrow' })).codes).toEqual(['maybe-electrum']);
  expect((await read(file, { walletApp: 'Electrum 4' })).codes).toEqual([]);
});

it('wipes the secrets that it has read if a later step fails', async () => {
  const options = z.object(backupFields).parse({ identityFile, memorableFile });
  const from = jest.spyOn(SecretBytes, 'from');
  const reading = readBackup(options, [write('pin', '1234'), write('nothing', '')], fakeTerminal());
  await expect(reading).rejects.toMatchObject({ code: 'FILE_INVALID' });
  const pin = from.mock.results.at(-1)?.value as SecretBytes;
  from.mockRestore();
  expect([...pin.reveal()]).toEqual([0, 0, 0, 0]);
});

describe('when a saved Fedimint wallet is read again and recovered', () => {
  const invites = [encodeBech32m('fed1', new Uint8Array(40))];
  const mnemonic = `${'zoo '.repeat(11)}wrong`;
  const text = fromUtf8(encodeFedimintWallet({ mnemonic, invites, app: 'Fedi', walletNumber: 2 }));

  it.each([
    ['valid', text, [], 'in this app: Fedi\nWallet number, if it asks: 2'],
    ['newer', text.replace('version 1', 'version 2'), ['unrecognised'], 'cannot read the details'],
  ])('keeps the kind and bytes of a %s one, and prints advice but no secret', async (name, content, warnings, line) => {
    const { secrets, codes } = await read(write(name, content));
    expect([secrets[0]?.kind, codes]).toEqual(['fedimint-wallet', warnings]);
    const out = join(folder, `${name}.out`);
    const written = await writeSecrets(secrets, await SecretFiles.reserve(out, 1));
    expect(readFileSync(out, 'utf8')).toBe(content);
    const printed = writtenLines(written).join('\n');
    expect(printed).toContain(line);
    expect(printed).toMatch(/zero and no error.\nAlways recover/);
    expect(printed + JSON.stringify(written)).not.toMatch(/zoo zoo|fed11/);
  });

  it('refuses one whose seed has a wrong word', async () => {
    await expect(read(write('malformed', text.replace('wrong', 'zoo')))).rejects.toMatchObject({
      code: 'SECRET_BROKEN',
    });
  });

  it('obeys --kind, and warns if that names another format', async () => {
    const { secrets, codes } = await read(write('named', text), { kind: ['bip39'] });
    expect([secrets[0]?.kind, codes]).toEqual(['bip39', ['other-format']]);
  });
});
