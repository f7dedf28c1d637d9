import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, encodeBech32m, sha256, utf8 } from '@wardkeep/crypto/internal';
import { canonicalSecret } from './check-secret.js';
import { checkText } from './check-text.js';
import { holdsFingerprint, readSeedText } from './seed-text.js';

const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const OTHER = 'crime other level demise donkey ski grape erosion payment barrel room midnight';
const LONG =
  'skin rose dwarf neither rookie tornado twelve economy receive speed warfare opera journey jewel theory moon example noise gas upper foot warm carry jewel';
const OTHER_LONG =
  'dilemma butter airport about night pink soda clarify grace check hobby harbor rookie rug acquire box clump film table tail unhappy sock act poet';
// These keys and addresses encode the SHA-256 of "wardkeep test key".
const WIF = 'L5CLT7owd4BSVkgvHExuzXAjKUmxKm8Y9WyJTc9LjJAmxRDZyG97';
const UNCOMPRESSED = '5Kd6mS772pr39nF2efWS9W3CrVx3ZoFPv8hPzEQBpC977Kdkivx';
const TESTNET = 'cVZKv2oo47shfCABfen3Mqfnwi5MzDEEDZ7ma2brEQpnDAJUtoab';
const LITECOIN = 'TB2bts782SA3GbKnpsunCsi7GLRGPr9RxisZKQmtJGLwUJkP4dEb';
const ADDRESS = '1NhPMnFbEjAX7ZAotC4uotB3yT5e24b3qp';
// Test vectors of NIP-19 and Bitcoin Core.
const NSEC = 'nsec1vl029mgpspedva04g90vltkh6fvh240zqtv9k0t9af8935ke9laqsnlfe5';
const XPRV =
  'xprvA1RpRA33e1JQ7ifknakTFpgNXPmW2YvmhqLQYMmrj4xJXXWYpDPS3xz7iAxn8L39njGVyuoseXzU6rcxFLJ8HFsTjSyQbLYnMpCqE2VbFWc';
const DESCRIPTOR = `sh(multi(2,[00000000/111'/222]${XPRV},xprv9uPDJpEQgRQfDcW7BkF7eTya6RPxXeJCqCJGHuCJ4GiRVLzkTXBAJMu2qaMWPrS7AANYqdq6vcBcBUdJCVVFceUvJFjaPdGZ2y9WACViL4L/0))#ggrsrxfy`;

const warningsOf = (text: string, kind = 'note') => checkText(text, kind).warnings;
const cut = (text: string, width: number): string => text.replace(new RegExp(`\\S{${String(width)}}`, 'g'), '$&\r\n');
const wrap = (text: string): string => text.replace(/(.{40,}?) /g, '$1\r\n');
const quote = (text: string): string => text.replace(/^(?=.)/gm, '> ');
const numbered = (text: string): string[] => text.split(' ').map((word, at) => `${String(at + 1)}. ${word}`);

const SURROUNDINGS: [string, (key: string) => string][] = [
  ['alone', (key) => `${key}\n`],
  ['after a label', (key) => `Private key: ${key}`],
  ['in a sentence', (key) => `The key is ${key}. Love, Mum`],
  ['in JSON', (key) => JSON.stringify({ key })],
  ['beside its address', (key) => `Address: ${ADDRESS}\nKey: ${key}`],
  ['wrapped in a mail', (key) => `Hello Ben,\r\nhere it is: ${cut(key, 35)}\r\nMum`],
  ['in a quoted mail', (key) => `Mum wrote:\r\n${quote(cut(key, 35))}`],
];

describe.each([
  ['WIF', WIF],
  ['uncompressed WIF', UNCOMPRESSED],
  ['Nostr', NSEC],
  ['extended', XPRV],
  ['descriptor', DESCRIPTOR],
])('a %s key', (_, key) => {
  it.each(SURROUNDINGS)('is valid %s, unless a character is wrong', (__, surround) => {
    expect(checkText(surround(key), 'seed')).toMatchObject({ warnings: [], keys: 'only' });
    expect(warningsOf(surround(`${key.slice(0, -1)}2`))).toEqual(['wrong-character']);
  });
});

describe('a WIF key', () => {
  it.each([TESTNET, LITECOIN, WIF.replace(/.{4}/g, '$& ')])('is valid as %s', (key) => {
    expect(checkText(key, 'seed')).toMatchObject({ warnings: [], keys: 'only' });
  });

  it.each([
    ['one capital too many', WIF.replace('owd', 'oWd')],
    ['no capitals', WIF.toLowerCase()],
    ['a letter outside its alphabet', WIF.replace('o', '0')],
    ['a missing character', WIF.replace('o', '')],
    ['a mistake in one of its groups', WIF.replace('o', 'p').replace(/.{4}/g, '$& ')],
  ])('gets a warning with %s', (_, key) => expect(warningsOf(key)).toEqual(['wrong-character']));

  it('is not seen in prose, a numbered seed or base64', () => {
    const noise = Array.from({ length: 400 }, (_, at) => encodeBase64url(sha256(utf8(String(at)))));
    const texts = [
      'Kyle Has The Key To The Big Red Box In The Old Van By The Big Oak Tree',
      numbered('Legal Winner Thank Year Horse Sausage Worth Useful Legal Winner Thank Yellow').join(' '),
      `AAAA/${WIF.replace('o', 'p')}+AAAA`,
      noise.join('').replaceAll('-', '+').replaceAll('_', '/'),
    ];
    expect(texts.map((text) => checkText(text, 'note').keys)).toEqual(texts.map(() => 'none'));
  });

  it('gets no check value, as in earlier releases', async () => expect(await canonicalSecret(WIF)).toBeNull());
});

describe('an address', () => {
  it.each([
    ADDRESS,
    'Savings: 3PPQHKk2ndUuCisF1HjWEWXz7yNMdn76T6',
    `bitcoin:${ADDRESS}?label=Savings`,
    `bc1q${'x7'.repeat(19)}\nBC1P${'X7'.repeat(29)}`,
    `0x${'a1'.repeat(20)}`,
  ])('cannot restore a wallet: %s', (text) => {
    expect(warningsOf(text, 'file')).toEqual(['address-only']);
    expect(checkText(text, 'seed')).toMatchObject({ warnings: ['address-only'], keys: 'some' });
  });

  it.each([
    ['a key of an unknown kind', `0x${'a1'.repeat(20)}\n${'b2'.repeat(32)}`],
    ['a letter', `The hardware wallet is in the safe, and Eva knows the code. It should show ${ADDRESS}.`],
    ['a seed', `${SEED} ${ADDRESS}`],
  ])('gets no warning beside %s', (_, text) => expect(warningsOf(text)).toEqual([]));

  it('is not seen in a password of the same shape', () => expect(warningsOf(`${ADDRESS.slice(0, -1)}2`)).toEqual([]));

  it('is extra text in a file that should hold only a seed', () => {
    expect(warningsOf(`${SEED}\n${ADDRESS}`, 'bip39')).toEqual(['extra-text']);
  });
});

describe('two seeds', () => {
  it.each<[string, (first: string, second: string) => string]>([
    ['with a blank line between them', (first, second) => `${first}\n\n${second}\n`],
    ['on a line each', (first, second) => `${first}\r\n${second}`],
    ['wrapped and quoted by mail', (first, second) => quote(`${wrap(first)}\r\n\r\n${wrap(second)}`)],
    ['with labels', (first, second) => `Savings: ${wrap(first)}\nDaily: ${wrap(second)}`],
    ['as numbered lists', (first, second) => [...numbered(first), '', ...numbered(second)].join('\n')],
  ])('are both checked %s', (_, layout) => {
    for (const [first, second] of [
      [SEED, OTHER],
      [LONG, OTHER_LONG],
      [SEED, LONG],
    ] as const) {
      expect(checkText(layout(first, second), 'note')).toMatchObject({ warnings: [], validSeeds: 2 });
      expect(warningsOf(layout(first, second.replace(/^\w+/, 'zoo')))).toEqual(['wrong-word']);
    }
  });

  it('are not seen in one long seed on two lines', () => {
    expect(checkText(LONG.replace(' journey', '\n\njourney'), 'note')).toMatchObject({ warnings: [], validSeeds: 1 });
  });
});

describe('a seed that fits only Electrum', () => {
  const mistyped = SEED.replace('wave', 'bid');

  it.each(['file', 'note', 'seed'])('may be a mistyped one as a %s', (kind) => {
    expect(warningsOf(mistyped, kind)).toEqual(['maybe-electrum']);
  });

  it('gets no warning if its kind or its label names Electrum', () => {
    expect([warningsOf(mistyped, 'electrum'), warningsOf(`Electrum: ${mistyped}`)]).toEqual([[], []]);
  });
});

describe('25 seed words of which the first 24 are a seed', () => {
  const words = [...LONG.split(' '), 'victory'];

  it.each([words.join(' '), `Seed: ${words.join(', ')}.`, numbered(words.join(' ')).join('\n')])(
    'stay together, and are not called valid or wrong: %#',
    (text) => {
      expect(readSeedText(text).seed).toMatchObject({ status: 'wrong-count', words });
      expect(warningsOf(text)).toEqual(['unrecognised']);
    },
  );

  it.each([
    ['Passphrase: victory', 'victory'],
    ['victory1984', 'victory1984'],
  ])('still end in a passphrase if it is written as %j', (line, passphrase) => {
    expect(readSeedText(`${LONG}\n${line}`).seed).toMatchObject({ status: 'extra', passphrase });
  });
});

describe('a seed in a quoted mail', () => {
  it('is read with its invite', () => {
    const invite = encodeBech32m('fed1', new Uint8Array(40));
    expect(readSeedText(quote(quote(`Seed: ${wrap(SEED)}\nInvite: ${cut(invite, 40)}`)))).toMatchObject({
      seed: { status: 'valid', words: SEED.split(' ') },
      invites: [{ code: invite, label: 'Invite:' }],
    });
  });

  it('keeps a passphrase that begins with a quote mark', () => {
    for (const text of [`${SEED}\n>Otter47`, quote(`${SEED}\n>Otter47`)])
      expect(readSeedText(text).seed).toMatchObject({ status: 'extra', passphrase: '>Otter47' });
  });
});

describe("a federation's fingerprint", () => {
  const words = OTHER.split(' ');
  const unrelated = { fingerprint: SEED.split(' ').toReversed() };
  const known = [unrelated, { fingerprint: words }];
  const inColumns = (cells: readonly string[]): string =>
    cells
      .slice(0, 6)
      .map((cell, at) => `${cell}  ${cells[at + 6] ?? ''}`)
      .join('\n');

  it.each([
    OTHER.toUpperCase(),
    words.join(' · '),
    words.map((word) => word.slice(0, 4)).join(' '),
    `The twelve public words of your guardians\n${OTHER}\nThese words are not secret.`,
    inColumns(numbered(OTHER)),
    inColumns(words),
  ])('is found in %j', (text) => expect(holdsFingerprint(text, known)).toBe(true));

  it('is found after a reshare has replaced it', () => {
    expect(holdsFingerprint(OTHER, [{ ...unrelated, earlierFingerprints: [{ epoch: 1, words }] }])).toBe(true);
  });

  it.each(['', SEED, OTHER.replace('midnight', 'midnights')])('is not found in %j', (text) => {
    expect(holdsFingerprint(text, known)).toBe(false);
  });
});
