// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeFedimintWallet } from '@wardkeep/protocol/internal';
import { fedimintInvite } from '@wardkeep/testing';
import { runCli } from '../program.js';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { deriveFederationSecret, type WalletPath } from './derivation.js';
import { FAKE_FEDIMINT_CLI } from './fake-fedimint-cli.fixture.js';

const mnemonic = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const inviteOf = (federation: number, ...guardians: number[]) =>
  fedimintInvite({ federation, guardians, secret: 'sesame' });
const secretOf = (federation: number, path: WalletPath) =>
  deriveFederationSecret(mnemonic, `0${federation}`.repeat(32), path);
const { PATH } = process.env;
let folder = '';

function write(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content, { mode: 0o700 });
  return join(folder, name);
}
const fund = (federation: number, path: WalletPath, notes: number | 'silent') =>
  write(secretOf(federation, path), `${notes}`);
const setMint = (kind: string, status = 'Active') => write('modules', JSON.stringify({ list: [{ kind, status }] }));
const setOtherModules = (modules: Record<string, string>) => {
  const list = Object.entries({ mintv2: 'Active', ...modules }).map(([kind, status]) => ({ kind, status }));
  write('modules', JSON.stringify({ list }));
};
const save = (invites: string[], walletNumber = 0) =>
  write('wallet', encodeFedimintWallet({ mnemonic, invites, app: 'Gone', walletNumber }));
const calls = () => readFileSync(join(folder, 'calls'), 'utf8');
const restores = () => calls().match(/^restore/gm)!.length;

async function wardkeep(args: string[], terminal = fakeTerminal(), signal = new AbortController().signal) {
  return { exit: await runCli(['fedimint', ...args], terminal, signal), ...terminal.said };
}
const onWallet = (command: string, ...args: string[]) => [command, join(folder, 'wallet'), '--state', folder, ...args];
const find = async (...args: string[]) => JSON.parse((await wardkeep(onWallet('find', '--json', ...args))).out);
const balance = async (...args: string[]) => (await find(...args)).federations[0].msats;
const info = async (...args: string[]) =>
  JSON.parse((await wardkeep(onWallet('run', ...args, '--', 'info'))).out).total_amount_msat;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wardkeep-fedimint-'));
  write('fedimint-cli', FAKE_FEDIMINT_CLI);
  process.env.PATH = `${folder}:${PATH}`;
  setMint('mintv2');
  save([inviteOf(1, 0)]);
  fund(1, 0, 3);
});
afterEach(() => {
  process.env.PATH = PATH;
  rmSync(folder, { recursive: true });
});

describe('fedimint find', () => {
  it.each(['mint', 'mintv2'])('adds up the settled balances of all paths in each federation, on %s', async (kind) => {
    setMint(kind);
    save([inviteOf(1, 0), inviteOf(1, 1), inviteOf(2, 0)], 77);
    fund(1, 'web', 1);
    fund(2, 4, 10);
    fund(2, 77, 100);
    expect((await find()).federations).toMatchObject([{ msats: 4096 }, { msats: 112_640 }]);
    expect(await info('--wallet', '02020202-77')).toBe(102_400);
    expect((await wardkeep(onWallet('run', 'info'))).err).toContain('one of 01010101-0, 01010101-web, 02020202-4');
    expect(calls()).toContain(inviteOf(1, 0, 1));
    expect(calls()).not.toMatch(/legal|[\da-f]{128}|(send|spend)(?! --help$)/m);
    expect(statSync(join(folder, 'fedimint')).mode & 0o077).toBe(0);
  });

  it('finds the money of words whose order is unclear, but never says that they have none', async () => {
    const entries = mnemonic.split(' ').map((word, at) => `${(at % 6) + 1}. ${word}`);
    write('wallet', [...entries, inviteOf(1, 0)].join('\n'));
    expect([await balance(), await info()]).toEqual([3072, 3072]);
    write('wallet', [...entries, inviteOf(2, 0)].join('\n'));
    expect(await find()).toMatchObject({ code: 'FILE_INVALID' });
  });

  it('tells an empty federation from an unreachable one, and still reports the money of a third', async () => {
    save([1, 2, 3].map((federation) => inviteOf(federation, 0)));
    write('dead', inviteOf(2, 0));
    const { exit, out, err } = await wardkeep(onWallet('find'));
    expect(exit).toBe(6);
    expect(out).toMatch(/01010101: 3 sats and 72 msats.*02020202: could not ask.*03030303: nothing found/s);
    expect(out + err).not.toContain('fed11');
  });

  it('leaves the balance unknown if one path stalls, and then skips the empty paths', async () => {
    fund(1, 1, 'silent');
    const federations = [{ msats: null, wallets: [{ msats: 3072 }] }];
    expect(await find('--timeout', '3')).toMatchObject({ code: 'FEDIMINT_UNANSWERED', federations });
    fund(1, 1, 1);
    expect([await balance(), restores()]).toEqual([4096, 8]);
  });

  it('continues after an interruption, and sees what was spent meanwhile', async () => {
    const interrupt = new AbortController();
    const terminal = { ...fakeTerminal(), err: (text: string) => void (text.includes('3 of 6') && interrupt.abort()) };
    expect((await wardkeep(onWallet('find', '--json'), terminal, interrupt.signal)).out).toContain('INTERRUPTED');
    fund(1, 0, 2);
    expect([await balance(), restores()]).toEqual([2048, 7]);
  });

  it.each([
    ['mintv2', 'UnsupportedByClient'],
    ['mintv3', 'Active'],
    ['meta', 'Active'],
  ])('gives no balance if the only module is %s and %s', async (kind, status) => {
    setMint(kind, status);
    expect(await balance()).toBeNull();
  });

  it.each([0, 3])('names the modules that it cannot read, beside %i notes', async (notes) => {
    fund(1, 0, notes);
    const [Active, Unsupported] = ['Active', 'UnsupportedByClient'];
    const usual = { ln: Active, walletv2: Active, meta: Unsupported, unknown: Unsupported };
    setOtherModules({ ...usual, stability_pool: Unsupported, lnv2: Unsupported, savings: Active });
    const unreadModules = ['stability_pool', 'lnv2', 'savings'];
    expect((await find()).federations).toMatchObject([{ msats: 1024 * notes, unreadModules }]);
    const { out } = await wardkeep(onWallet('find'));
    expect(out).toContain("cannot read these modules: stability_pool (Fedi's Stable Balance), lnv2, savings.");
    setOtherModules(usual);
    expect((await wardkeep(onWallet('find'))).out).not.toContain('cannot read');
  });

  it('still names them when a resumed search skips the whole federation', async () => {
    setOtherModules({ multi_sig_stability_pool: 'UnsupportedByClient' });
    fund(1, 0, 0);
    save([inviteOf(1, 0), inviteOf(2, 0)]);
    const interrupt = new AbortController();
    const terminal = {
      ...fakeTerminal(),
      err: (text: string) => void (text.includes('02020202') && interrupt.abort()),
    };
    await wardkeep(onWallet('find'), terminal, interrupt.signal);
    const [skipped] = (await find()).federations;
    expect([skipped.unreadModules, restores()]).toEqual([['multi_sig_stability_pool'], 12]);
  });

  it.each<[string, () => unknown, string[]]>([
    ['money', () => null, []],
    ['money, as JSON', () => null, ['--json']],
    ['nothing', () => fund(1, 0, 0), []],
    ['no federation', () => write('dead', inviteOf(1, 0)), []],
    [
      'nothing in a doubtful order',
      () => write('wallet', `${mnemonic.replace(/\w+/g, '1. $&')}\n${inviteOf(2, 0)}`),
      [],
    ],
  ])('says once to keep the words when it finds %s', async (_, arrange, options) => {
    arrange();
    const { out, err } = await wardkeep(onWallet('find', ...options));
    expect((out + err).match(/Keep the seed words/g)).toHaveLength(1);
  });

  it('prints only the options that the installed program has, and says what a missing one means', async () => {
    expect((await wardkeep(onWallet('find'))).out).toMatch(/-- module mintv2 send --include-invite 3072\nThis search/);
    write('options', '  -h, --help  Print help, which no longer has --include-invite\n');
    expect((await wardkeep(onWallet('find'))).out).toMatch(/-- module mintv2 send 3072\n.*first join this federation/);
  });

  it('reports the money without a command if the installed program has none to pay with', async () => {
    write('commands', '  count  Count the notes to send\n');
    const { exit, out } = await wardkeep(onWallet('find'));
    expect(out).toMatch(/3 sats and 72 msats in wallet number 0\.\n.*no known command/);
    expect([exit, out]).toEqual([0, expect.not.stringContaining('fedimint run')]);
  });

  it("falls back to single invites, and takes another guardian's", async () => {
    save([inviteOf(1, 0), inviteOf(1, 1)]);
    write('dead', inviteOf(1, 0, 1) + inviteOf(1, 0));
    expect(await balance()).toBe(3072);
    save([inviteOf(1, 0)]);
    expect(await balance('--invite-file', write('other', inviteOf(1, 2)))).toBe(3072);
  });

  it('still uses a working invite after one path has stalled with it', async () => {
    write('dead', inviteOf(1, 0));
    fund(1, 'web', 'silent');
    fund(1, 1, 1);
    const { federations } = await find('--timeout', '3', '--invite-file', write('other', inviteOf(1, 2)));
    expect(federations).toMatchObject([{ msats: null, wallets: [{ msats: 3072 }, { msats: 1024 }] }]);
  });

  it('sees what another heir has spent, and keeps the wallet while the federation is away', async () => {
    await find();
    fund(1, 0, 1);
    expect([await balance(), await info()]).toEqual([1024, 1024]);
    write('dead', inviteOf(1, 0));
    expect([await balance(), await info()]).toEqual([null, 1024]);
  });

  it('keeps the database of a payment that may be refunded', async () => {
    await find();
    await wardkeep(onWallet('run', '--', 'module', 'mint', 'spend', '--allow-overpay', '3072'));
    expect((await find('--timeout', '3')).federations[0].wallets).toMatchObject([{ hasOpenPayment: true }]);
    expect(await info()).toBe(0);
  });

  it('prints the command for the rest while an earlier payment is open', async () => {
    setMint('mint');
    await find();
    await wardkeep(onWallet('run', '--', 'module', 'mint', 'spend', '--allow-overpay', '1024'));
    fund(1, 0, 2);
    const { out } = await wardkeep(onWallet('find', '--timeout', '3'));
    expect(out).toMatch(/-- module mint spend .* 2048\n.*earlier payment.*without its quotation marks/s);
  });

  it("waits once for a found wallet's payments, however many invites fail", async () => {
    await find();
    save([inviteOf(1, 0), inviteOf(1, 1)]);
    write('dead', inviteOf(1, 0, 1) + inviteOf(1, 0) + inviteOf(1, 1));
    write('calls', '');
    expect(await balance()).toBeNull();
    expect(calls().match(/^dev wait-complete/gm)).toHaveLength(1);
  });

  it('asks for numbered words and an invite', async () => {
    const numbered = mnemonic.split(' ').map((word, at) => `${at + 1}. ${word.toUpperCase()}`);
    const terminal = fakeTerminal('', [numbered.join('\n'), inviteOf(1, 2)]);
    expect((await wardkeep(['find', '-', '--state', folder], terminal)).out).toContain('3 sats and 72 msats');
  });

  it('opens the wallet of a two-column card that was typed row by row, and so does run', async () => {
    const words = mnemonic.split(' ');
    const rows = words.slice(0, 6).map((word, at) => `${at + 1}. ${word}\t${at + 7}. ${words[at + 6]}`);
    write('wallet', rows.join('\n'));
    const inviteFile = write('invite', JSON.stringify({ invite_code: inviteOf(1, 0) }));
    expect([await balance('--invite-file', inviteFile), await info()]).toEqual([3072, 3072]);
  });

  it('takes words and invites from one text', async () => {
    const terminal = fakeTerminal(`${mnemonic}\r\n${inviteOf(1, 2)}\r\n${inviteOf(2, 0).replace(/.{50}/g, '$&\n')}\n`);
    const { out } = await wardkeep(['find', '-', '--state', folder, '--json'], terminal);
    expect(JSON.parse(out).federations).toMatchObject([{ msats: 3072 }, { msats: 0 }]);
  });

  it('warns that a second seed beside the saved wallet is not searched', async () => {
    expect((await wardkeep(onWallet('find'))).err).not.toContain('Warning');
    write('wallet', `${readFileSync(join(folder, 'wallet'), 'utf8')}\nOld phone: ${'zoo '.repeat(11)}wrong`);
    const { out, err } = await wardkeep(onWallet('find'));
    expect(out).toContain('3 sats and 72 msats');
    expect(err).toMatch(/^Warning: other seed words .* not searched/);
  });

  it('refuses a mistyped word, and words without an invite', async () => {
    write('wallet', mnemonic.replace('yellow', 'year'));
    expect(await find()).toMatchObject({ code: 'FILE_INVALID', message: expect.not.stringContaining('legal') });
    write('wallet', mnemonic);
    expect(await find()).toMatchObject({ code: 'USAGE', message: expect.stringContaining('--invite-file') });
  });

  it('throws FEDIMINT_CLI_MISSING for an old program and for none', async () => {
    write('fedimint-cli', '#!/bin/sh\necho usage');
    expect((await find()).code).toBe('FEDIMINT_CLI_MISSING');
    process.env.PATH = join(folder, 'none');
    expect((await find()).code).toBe('FEDIMINT_CLI_MISSING');
  });
});

it('fedimint run needs a found wallet, hides its secret and reports a failure', async () => {
  expect((await wardkeep(onWallet('run', 'info'))).err).toContain('find first');
  await find();
  expect((await wardkeep(onWallet('run', '--', '--help'))).out).toBe('[env: FM_FEDERATION_SECRET_HEX=(hidden)]\n');
  expect((await wardkeep(onWallet('run', '--json', 'nonsense'))).out).toMatch(/FEDIMINT_CLI_FAILED.*unrecognized/);
});

it('fedimint merge-invites joins broken lines, and refuses an empty or cut file', async () => {
  const first = write('first', `${inviteOf(1, 2)}\r\n${inviteOf(1, 0).replace(/.{50}/g, '$&\r\n')}`);
  expect((await wardkeep(['merge-invites', first, write('second', inviteOf(1, 1))])).out).toBe(
    `${inviteOf(1, 0, 1, 2)}\n`,
  );
  for (const text of ['', inviteOf(1, 1).slice(0, -1)])
    expect((await wardkeep(['merge-invites', first, write('second', text), '--json'])).out).toContain('FILE_INVALID');
});
