import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { checkSecret } from '@wardkeep/client/internal';
import { encodeBech32m, fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { encodeFedimintWallet, hasFedimintWalletTitle, parseFedimintWallet } from '@wardkeep/protocol/internal';
import { mutatedBytes, outcomesOf } from '@wardkeep/testing';
import { ROOT } from '#scripts/processes.mjs';
import { FEDIMINT_WALLETS } from './fedimint-wallets.js';

const [{ wallet, text }] = FEDIMINT_WALLETS;
const [bech32 = '', base32 = ''] = wallet.invites;
const encode = (change: object): string => fromUtf8(encodeFedimintWallet({ ...wallet, ...change }));
const ID_PART = [1, 32, ...Buffer.alloc(32, 255)];
const inviteOf = (...bytes: number[]): string => {
  const digits = BigInt(`0x${Buffer.from(bytes.toReversed()).toString('hex')}`).toString(32);
  return `fedimint${[...digits.padStart(Math.ceil(bytes.length * 1.6), '0')].reverse().join('')}`;
};

describe.each(FEDIMINT_WALLETS)('a Fedimint wallet with $note', (frozen) => {
  it('encodes to the frozen text', () => expect(encode(frozen.wallet)).toBe(frozen.text));

  it('is parsed', () => expect(parseFedimintWallet(utf8(frozen.text))).toEqual(frozen.wallet));

  it.each(['fedimint-wallet', 'file', 'note', 'seed'])('gets no warning as a secret of kind %s', async (kind) => {
    expect(await checkSecret({ kind, bytes: utf8(frozen.text) })).toEqual([]);
  });
});

describe('encodeFedimintWallet', () => {
  it('writes the example of the specification', () => {
    expect(readFileSync(join(ROOT, 'docs/protocol/fedimint-wallet.md'), 'utf8')).toContain(encode({}));
  });

  it('ignores case, spacing, and the order and repeats of invites', () => {
    const mnemonic = ` ${wallet.mnemonic.toUpperCase().replaceAll(' ', '\n ')}`;
    expect(encode({ mnemonic, invites: [base32.toUpperCase(), `${bech32}\n`, bech32.toUpperCase()] })).toBe(text);
  });

  it.each([
    // The test vector of fedimint-core's invite_code.rs.
    'fed11qgqpu8rhwden5te0vejkg6tdd9h8gepwd4cxcumxv4jzuen0duhsqqfqh6nl7sgk72caxfx8khtfnn8y436q3nhyrkev3qp8ugdhdllnh86qmp42pm',
    inviteOf(3, 0, 253, 1, 4, ...Buffer.alloc(260, 7), 9, 1, 0, ...ID_PART),
  ])("accepts Fedimint's own invite, and long and unknown parts (%#)", (invite) => {
    expect(encode({ invites: [invite] })).toContain(invite);
  });

  it.each([
    ['mnemonic', { mnemonic: wallet.mnemonic.replace('yellow', 'year') }],
    ['mnemonic', { mnemonic: wallet.mnemonic.replace('sausage', 'saus') }],
    ['mnemonic', { mnemonic: wallet.mnemonic.replace('l', 'ｌ') }],
    ['mnemonic', { mnemonic: wallet.mnemonic.split(' ') }],
    ['invite 2', { invites: [base32, bech32.replace('q', 'p')] }],
    ['invite 1', { invites: [encodeBech32m('wk', new Uint8Array(40))] }],
    ['invite 1', { invites: [`${base32}00`] }],
    ['invite 1', { invites: [inviteOf(1, ...ID_PART)] }],
    ['invite 1', { invites: [inviteOf(2, 0, 1, 7, 1, 1, 7)] }],
    ['invite 1', { invites: [`fedimint${'v'.repeat(100)}`] }],
    ['invite 1', { invites: [null] }],
    ['invites', { invites: bech32 }],
    ['invites', { invites: Array.from({ length: 257 }, () => bech32) }],
    ...[' ', 'a'.repeat(81), 'a\nWallet number: 1', 'a\u202eb', '\ud800'].map((app) => ['app', { app }] as const),
    ...[-1, 0.5, 2 ** 53, '0', undefined].map((walletNumber) => ['wallet number', { walletNumber }] as const),
  ])('rejects a wrong %s without quoting the secret (%#)', (field, change) => {
    expect(() => encode(change)).toThrowCode('FEDIMINT_WALLET_INVALID');
    expect(() => encode(change)).toThrow(new RegExp(`^fedimint wallet: ${field} (?!.*(winner|saus|\\w{20}))`));
  });

  it.each([bech32, base32])('rejects every truncation of an invite (%#)', (invite) => {
    for (let length = 0; length < invite.length; length++)
      expect(() => encode({ invites: [invite.slice(0, length)] })).toThrowCode('FEDIMINT_WALLET_INVALID');
  });
});

describe('parseFedimintWallet', () => {
  it.each([
    ['a byte order mark and CRLF', utf8(`\ufeff${text.replaceAll('\n', '\r\n')}`)],
    ['UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['indentation and blank lines', utf8(`\n${text.replaceAll('\n', ' \n\n\t')}`)],
    ['a comment', utf8(`${text}# App: ask Ben`)],
  ])('reads a file that was saved with %s', (_, bytes) => {
    expect(parseFedimintWallet(bytes)).toEqual(wallet);
    expect(hasFedimintWalletTitle(bytes)).toBe(true);
  });

  it.each([
    ['a later version', text.replace('version 1', 'version 12'), 'FEDIMINT_WALLET_TOO_NEW'],
    ['a bare seed', wallet.mnemonic, 'FEDIMINT_WALLET_INVALID'],
    ['a repeated field', `${text}App: Other`, 'FEDIMINT_WALLET_INVALID'],
    ['an unknown field', `${text}Passphrase: otter`, 'FEDIMINT_WALLET_INVALID'],
    ['an empty wallet number', text.replace('number: 2', 'number:'), 'FEDIMINT_WALLET_INVALID'],
    ['a wrong word', text.replace('yellow', 'year'), 'FEDIMINT_WALLET_INVALID'],
  ] as const)('rejects %s, of which checkSecret warns', async (_, changed, code) => {
    expect(() => parseFedimintWallet(utf8(changed))).toThrowCode(code);
    expect(await checkSecret({ kind: 'fedimint-wallet', bytes: utf8(changed) })).toEqual(['unrecognised']);
  });

  it('gives a valid wallet or a coded error for any bytes', async () => {
    const outcomes = await outcomesOf(mutatedBytes(utf8(text)), (bytes) => {
      const parsed = parseFedimintWallet(bytes);
      expect(parseFedimintWallet(encodeFedimintWallet(parsed))).toEqual(parsed);
      return 'read';
    });
    expect(outcomes).toEqual(expect.arrayContaining(['FEDIMINT_WALLET_INVALID', 'read']));
  });
});
