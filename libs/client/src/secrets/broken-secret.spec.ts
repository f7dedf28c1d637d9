import { describe, expect, it } from '@jest/globals';
import { utf8 } from '@wardkeep/crypto/internal';
import { findBreakage, isOnlyBrokenSeed } from './broken-secret.js';

const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const WRONG = SEED.replace('yellow', 'year');
const NSEC = 'nsec165q80stffjzwuakq5xyrqa32l7tdn4efuhqyn029ecwj6j6u75ksy2rqsc';
const SHARE =
  'shadow pistol academic always adequate wildlife fancy gross oasis cylinder mustang wrist rescue view short owner flip making coding armed';
/** Made by `mnemonicNew` of TON's library. */
const TON =
  'plug use stereo strong comic carpet away owner rent pupil glare action arrange mechanic increase crouch tourist category roof pass diamond yard emotion bulb';
const LONG_ELECTRUM = `${'legal winner thank year wave sausage worth useful '.repeat(3).replace(/useful $/, '')}ankle`;
const SPANISH = 'ligero vista talar yogur venta queso yacer trozo ligero vista talar zafiro';

const find = (kind: string, text: string, fileName?: string) => findBreakage({ kind, bytes: utf8(text), fileName });

describe('findBreakage', () => {
  it('passes no seed whose word lists cannot be fetched, but any note', async () => {
    const cause = new TypeError('file could not be loaded');
    const offline = () => Promise.reject(cause);
    const bytes = utf8(SPANISH.replace('zafiro', 'yogur'));
    await expect(findBreakage({ kind: 'seed', bytes }, offline)).rejects.toMatchObject({
      code: 'SECRET_UNCHECKED',
      cause,
    });
    expect(await findBreakage({ kind: 'note', bytes }, offline)).toBeNull();
  });

  it.each([
    ['a wrong word', 'bip39', WRONG, 'wrong-word'],
    ['a wrong word under a label', 'seed', `Seed: ${WRONG}\r\n`, 'wrong-word'],
    ['a misspelt word', 'seed', SEED.replace('sausage', 'sausge'), 'wrong-word'],
    ['a missing word', 'seed', SEED.replace('wave ', ''), 'wrong-word'],
    ['a doubled word', 'bip39', SEED.replace('wave', 'wave wave'), 'wrong-word'],
    ['a wrong Spanish word', 'seed', SPANISH.replace('zafiro', 'yogur'), 'wrong-word'],
    ['a wrong word of a share', 'slip39', SHARE.replace('fancy', 'acid'), 'wrong-word'],
    ['a TON seed that is called BIP-39', 'bip39', TON, 'wrong-word'],
    ['a wrong character', 'nsec', NSEC, 'wrong-character'],
    ['a wrong descriptor', 'descriptor', 'raw(deadbeef)#89f8spxx', 'wrong-character'],
    ['white space', 'file', '\uFEFF \r\n', 'blank-file'],
    ['zeros', 'will', '\0'.repeat(5000), 'blank-file'],
    ['a shortcut', 'file', '[InternetShortcut]\nURL=https://example.org', 'link-file'],
  ])('finds %s', async (_, kind, text, breakage) => {
    expect(await find(kind, text)).toBe(breakage);
    expect(await find('note', text)).toBeNull();
  });

  it.each([
    ['a valid seed', 'bip39', SEED],
    ['a valid Spanish seed', 'bip39', SPANISH],
    ['a valid share of another kind', 'bip39', SHARE],
    ['a seed with its passphrase', 'bip39', `${SEED} hunter2`],
    ['a seed after an unknown label', 'bip39', `Trezor ${SEED}`],
    ['a TON seed', 'seed', TON],
    ['an Electrum seed of 24 words', 'seed', LONG_ELECTRUM],
    ['25 words', 'seed', `${'zoo '.repeat(24)}victory`],
    ['words of another list', 'seed', SEED.replace('wave', 'moonlight').replace('year', 'daughters')],
    ['a descriptor without a checksum', 'descriptor', 'raw(deadbeef)'],
    ['a file that quotes a wrong seed', 'file', WRONG],
    ['an address that may be the secret', 'file', 'https://example.org/wallet#key'],
    ['text after many blanks', 'file', `${' '.repeat(100_000)}1234`],
  ])('passes %s', async (_, kind, text) => {
    expect(await find(kind, text)).toBeNull();
  });

  it('takes the extension of a shortcut as proof only with the contents of one', async () => {
    expect(await find('file', '{"url":"https://example.org/1"}', 'Will.paper')).toBe('link-file');
    expect(await find('file', SEED, 'wallet.paper')).toBeNull();
  });
});

it.each([
  [`My seed: ${WRONG}\n`, true],
  [NSEC, true],
  [SEED, false],
  [`Dear Ben, this is what I remember of the old wallet:\n${WRONG}\nAsk your aunt for the rest.`, false],
])('tells a file that is only a broken seed from a document (%#)', async (text, expected) => {
  expect(await isOnlyBrokenSeed(utf8(text))).toBe(expected);
});
