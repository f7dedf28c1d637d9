import { describe, expect, it } from '@jest/globals';
import { utf8 } from '@wardkeep/crypto/internal';
import { canonicalSecret, checkSecret } from './check-secret.js';
import { checkSeedPhrase } from './seed-phrase.js';

const check = (text: string, kind = 'seed'): Promise<string[]> => checkSecret({ kind, bytes: utf8(text) });
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';

// Each test vector was published by the specification or project that its row names.
describe('checkSecret', () => {
  it.each<[string, string, string[]]>([
    ['BIP-39', SEED, []],
    [
      'SLIP-39, single',
      'duckling enlarge academic academic agency result length solution fridge kidney coal piece deal husband erode duke ajar critical decision keyboard',
      [],
    ],
    [
      'SLIP-39, 2 of 3',
      'shadow pistol academic always adequate wildlife fancy gross oasis cylinder mustang wrist rescue view short owner flip making coding armed',
      ['one-of-several'],
    ],
    [
      'SLIP-39, extendable',
      'testify swimming academic academic column loyalty smear include exotic bedroom exotic wrist lobe cover grief golden smart junior estimate learn',
      [],
    ],
    [
      'LND',
      'ability liquid travel stem barely drastic pact cupboard apple thrive morning oak feature tissue couch old math inform success suggest drink motion know royal',
      [],
    ],
    [
      'Polyseed',
      'raven tail swear infant grief assist regular lamp duck valid someone little harsh puppy airport language',
      [],
    ],
    [
      'Monero',
      'velvet lymph giddy number token physics poetry unquoted nibs useful sabotage limits benches lifestyle eden nitrogen anvil fewest avoid batch vials washing fences goat unquoted',
      ['weak-checksum'],
    ],
  ])('recognises the words of %s, and notices a wrong one', async (name, text, warnings) => {
    expect(await check(text)).toEqual(warnings);
    expect(await check(text.replace(/^\w+/, 'acid'))).toEqual([name === 'Monero' ? 'unrecognised' : 'wrong-word']);
  });

  it.each<[string, string, string[]]>([
    ['NIP-19, private', 'nsec1vl029mgpspedva04g90vltkh6fvh240zqtv9k0t9af8935ke9laqsnlfe5', []],
    ['NIP-19, public', 'npub10elfcs4fr0l0r8af98jlmgdh9c8tcxjvz9qkw038js35mp4dma8qzvjptg', ['public-key']],
    [
      'NIP-49',
      'ncryptsec1qgg9947rlpvqu76pj5ecreduf9jxhselq2nae2kghhvd5g7dgjtcxfqtd67p9m0w57lspw8gsq6yphnm8623nsl8xn9j4jdzz84zm3frztj3z7s35vpzmqf6ksu8r89qk5z2zxfmu5gv8th8wclt0h4p',
      ['needs-password'],
    ],
    ['BIP-93, in groups', 'MS12 NAME A320 ZYXW VUTS RQPN MLKJ HGFE DCAX RPP8 70HK KQRM', ['one-of-several']],
    [
      'BIP-93, long',
      'MS100C8VSM32ZXFGUHPCHTLUPZRY9X8GF2TVDW0S3JN54KHCE6MUA7LQPZYGSFJD6AN074RXVCEMLH8WU3TK925ACDEFGHJKLMNPQRSTUVWXY06FHPV80UNDVARHRAK',
      [],
    ],
    [
      'BIP-32',
      'xprv9s21ZrQH143K3QTDL4LXw2F7HEK3wJUD2nW2nRk4stbPy6cq3jPPqjiChkVvvNKmPGJxWUtg6LnF5kejMRNNU3TGtRBeJgk33yuGBxrMPHi',
      [],
    ],
    ['BIP-380', 'raw(deadbeef)#89f8spxm', ['public-key']],
  ])('recognises the key of %s, and notices a wrong character', async (_, text, warnings) => {
    expect(await check(`\uFEFF${text}\r\n`)).toEqual(warnings);
    expect(await check(`${text.slice(0, -1)}2`)).toEqual(['wrong-character']);
  });

  it('reports a seed that fits both BIP-39 and Electrum', async () => {
    expect(await check('couch fancy holiday unit thrive scene balance satisfy bulb will soul approve')).toEqual([
      'two-formats',
    ]);
  });

  it('accepts ordinary text, unless it should be a key', async () => {
    expect(await check('The deeds are in the attic.', 'file')).toEqual([]);
    expect(await check('The deeds are in the attic.', 'nsec')).toEqual(['unrecognised']);
  });

  it('recognises a link by its name or its content', async () => {
    expect(await checkSecret({ kind: 'file', bytes: utf8('{}'), fileName: 'Will.GDOC' })).toEqual(['link-file']);
    expect(await check('[InternetShortcut]\r\n', 'file')).toEqual(['link-file']);
  });

  it('warns about a database unless it is known to have no journal', async () => {
    const file = { kind: 'file', bytes: utf8('SQLite format 3\0\u0002\0\u0002\u0002') };
    expect(await checkSecret({ ...file, hasJournal: true })).toEqual(['database-in-use']);
    expect(await checkSecret(file)).toEqual(['database-may-be-in-use']);
    expect(await checkSecret({ ...file, hasJournal: false })).toEqual([]);
  });
});

describe('canonicalSecret', () => {
  it('returns the words of a seed, and nothing for text that may hold a PIN', () => {
    expect(canonicalSecret(` ${SEED.toUpperCase()}\n`)).toBe(SEED);
    expect(canonicalSecret(`${SEED} 1234`)).toBeNull();
    expect(canonicalSecret('1234')).toBeNull();
  });
});

describe('a passphrase after a numbered seed', () => {
  const numbered = SEED.split(' ').map((word, at) => `${String(at + 1)}. ${word}`);

  it.each([
    ['13. Otter47', 'Otter47'],
    ['Passphrase:\nOtter47', 'Otter47'],
    ['13) Contraseña: Otter47', 'Otter47'],
    ['13 Otters', null],
    ['Trezor: Otter47', null],
    ['Passphrase Otter47', null],
  ])('reads %j as %j', (line, passphrase) => {
    expect(checkSeedPhrase([...numbered, line].join('\n'))).toMatchObject({ status: 'extra', passphrase });
  });
});
