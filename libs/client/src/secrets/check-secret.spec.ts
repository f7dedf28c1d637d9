// @tier ci
import { describe, expect, it } from '@jest/globals';
import { utf8 } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { canonicalSecret, checkSecret } from './check-secret.js';
import { checkSeedPhrase } from './seed-phrase.js';

const check = (text: string, kind = 'seed'): Promise<string[]> => checkSecret({ kind, bytes: utf8(text) });
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const SHARE =
  'shadow pistol academic always adequate wildlife fancy gross oasis cylinder mustang wrist rescue view short owner flip making coding armed';
const MONERO =
  'velvet lymph giddy number token physics poetry unquoted nibs useful sabotage limits benches lifestyle eden nitrogen anvil fewest avoid batch vials washing fences goat unquoted';
const NSEC = 'nsec1vl029mgpspedva04g90vltkh6fvh240zqtv9k0t9af8935ke9laqsnlfe5';
const XPRV =
  'xprvA1RpRA33e1JQ7ifknakTFpgNXPmW2YvmhqLQYMmrj4xJXXWYpDPS3xz7iAxn8L39njGVyuoseXzU6rcxFLJ8HFsTjSyQbLYnMpCqE2VbFWc';
const XPUB =
  'xpub68NZiKmJWnxxS6aaHmn81bvJeTESw724CRDs6HbuccFQN9Ku14VQrADWgqbhhTHBaohPX4CjNLf9fq9MYo6oDaPPLPxSb7gwQN3ih19Zm4Y';
const DESCRIPTOR = `sh(multi(2,[00000000/111'/222]xpub6ERApfZwUNrhLCkDtcHTcxd75RbzS1ed54G1LkBUHQVHQKqhMkhgbmJbZRkrgZw4koxb5JaHWkY4ALHY2grBGRjaDMzQLcgJvLJuZZvRcEL,${XPUB}/0))#tjg09x5t`;

// Each test vector was published by the specification or project that its row names. SLIP-39's are by SatoshiLabs,
// Polyseed's by tevador, and the descriptors and their keys by Bitcoin Core.
describe('checkSecret', () => {
  it.each<[string, string, string[]]>([
    ['BIP-39', SEED, []],
    [
      'SLIP-39, single',
      'duckling enlarge academic academic agency result length solution fridge kidney coal piece deal husband erode duke ajar critical decision keyboard',
      [],
    ],
    ['SLIP-39, 2 of 3', SHARE, ['one-of-several']],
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
      'SLIP-39, groups',
      'eraser senior decision roster beard treat identify grumpy salt index fake aviation theater cubic bike cause research dragon emphasis counter',
      ['one-of-several'],
    ],
    [
      'SLIP-39, 256 bits',
      'theory painting academic academic armed sweater year military elder discuss acne wildlife boring employer fused large satoshi bundle carbon diagnose anatomy hamster leaves tracks paces beyond phantom capital marvel lips brave detect luck',
      [],
    ],
    [
      'Polyseed, Spanish',
      'eje fin parte célebre tabú pestaña lienzo puma prisión hora regalo lengua existir lápiz lote sonoro',
      [],
    ],
    ['Monero', MONERO, []],
    [
      'Monero, abbreviated',
      'crim bam scamp gna limi woma wron tuit birth mundane donuts square cohesive dolphin titans narrate fue saved wrap aloof magic mirr toget upda wra',
      [],
    ],
    [
      'Electrum, segwit',
      'wild father tree among universe such mobile favorite target dynamic credit identify',
      ['maybe-electrum'],
    ],
    [
      'Electrum, 13 words',
      'cram swing cover prefer miss modify ritual silly deliver chunk behind inform able',
      ['maybe-electrum'],
    ],
    ['Electrum, two-factor', 'science dawn member doll dutch real can brick knife deny drive list', ['maybe-electrum']],
    [
      'Electrum, Spanish',
      'almíbar tibio superar vencer hacha peatón príncipe matar consejo polen vehículo odisea',
      ['maybe-electrum'],
    ],
    [
      'Electrum, Japanese',
      'なのか ひろい しなん まなぶ つぶす さがす おしゃれ かわく おいかける けさき かいとう さたん',
      ['maybe-electrum'],
    ],
    ['Electrum, Chinese', '眼 悲 叛 改 节 跃 衡 响 疆 股 遂 冬', ['maybe-electrum']],
  ])('recognises the words of %s, and notices a swapped, missing or misspelt one', async (_, text, warnings) => {
    expect(await check(text)).toEqual(warnings);
    for (const mistake of ['$2 $1', '$2', 'qqq $2'])
      expect(await check(text.replace(/^(\S+) (\S+)/, mistake), 'file')).toEqual(['wrong-word']);
  });

  it.each([
    [
      'wrong padding',
      'duckling enlarge academic academic email result length solution fridge kidney coal piece deal husband erode duke ajar music cargo fitness',
    ],
    [
      'a threshold above its number of groups',
      'music husband acrobat acid artist finance center either graduate swimming object bike medical clothes station aspect spider maiden bulb welcome',
    ],
    [
      'too few words',
      'junk necklace academic academic acne isolate join hesitate lunar roster dough calcium chemical ladybug amount mobile glasses verify cylinder',
    ],
    [
      'an odd length',
      'fraction necklace academic academic award teammate mouse regular testify coding building member verdict purchase blind camera duration email prepare spirit quarter',
    ],
  ])('warns of a SLIP-39 share with %s', async (_, share) => {
    expect(await check(share)).toEqual(['wrong-word']);
  });

  it.each([
    [
      'Portuguese',
      'cinzento luxuriante leonardo gnostico digressao cupula fifa broxar iniquo louvor ovario dorsal ideologo besuntar decurso rosto susto lemure unheiro pagodeiro nitroglicerina eclusa mazurca bigorna gnostico',
    ],
    [
      'German',
      'Neubau umarmen Abart umarmen Turban feilen Brett Bargeld Episode Milchkuh Substanz Jahr Armband Maibaum Tand Grünalge Tabak erziehen Federboa Lobrede Tenor Leuchter Curry Diskurs Tenor',
    ],
  ])('tests only the check word of a Monero seed in %s', async (_, seed) => {
    expect(await check(seed, 'monero')).toEqual(['weak-checksum']);
    expect(await check(seed.replace(/\w+$/, 'other'), 'monero')).toEqual(['unrecognised']);
  });

  it('says that an encrypted Polyseed needs its password', async () => {
    // The published seed with the flag set in its second word, and the check word adjusted.
    const seed =
      'rate talent swear infant grief assist regular lamp duck valid someone little harsh puppy airport language';
    expect(await check(seed)).toEqual(['needs-password']);
  });

  it.each<[string, string, string[]]>([
    ['NIP-19, private', NSEC, []],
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
    ['BIP-93, unshared', 'ms13cashsllhdmn9m42vcsamx24zrxgs3qqjzqud4m0d6nln', []],
    ['Bitcoin Core, public', DESCRIPTOR, ['public-key']],
    ['Bitcoin Core, over several lines', DESCRIPTOR.replace(/.{70}/g, '$&\n'), ['public-key']],
    [
      'Bitcoin Core, private',
      `sh(multi(2,[00000000/111'/222]${XPRV},xprv9uPDJpEQgRQfDcW7BkF7eTya6RPxXeJCqCJGHuCJ4GiRVLzkTXBAJMu2qaMWPrS7AANYqdq6vcBcBUdJCVVFceUvJFjaPdGZ2y9WACViL4L/0))#ggrsrxfy`,
      [],
    ],
    ['BIP-380', 'raw(deadbeef)#89f8spxm', ['public-key']],
  ])('recognises the key of %s, and notices a wrong character', async (_, text, warnings) => {
    expect(await check(`\uFEFF${text}\r\n`)).toEqual(warnings);
    expect(await check(`${text.slice(0, -1)}2`)).toEqual(['wrong-character']);
  });

  it.each([
    ['BIP-93, the long checksum on a short seed', 'ms10fauxsxxxxxxxxxxxxxxxxxxxxxxxxxxcsyppjkd8lz4hx3'],
    ['BIP-93, too much padding', 'ms10fauxsxxxxxxxxxxxxxxxxxxxxxxxxxxx9lrwar5zwng4w'],
    ['BIP-93, a share without a threshold', 'ms10fauxxxxxxxxxxxxxxxxxxxxxxxxxxxx0z26tfn0ulw3p'],
    ['BIP-93, mixed case', 'ms10FAUXsxxxxxxxxxxxxxxxxxxxxxxxxxxuqxkk05lyf3x2'],
    [
      'BIP-32, a public key marked private',
      'xprv9s21ZrQH143K24Mfq5zL5MhWK9hUhhGbd45hLXo2Pq2oqzMMo63oStZzFGTQQD3dC4H2D5GBj7vWvSQaaBv5cxi9gafk7NF3pnBju6dwKvH',
    ],
    ['BIP-380, an empty checksum', 'raw(deadbeef)#'],
    ['BIP-380, a long checksum', 'raw(deadbeef)#89f8spxmx'],
    ['BIP-380, a changed script', 'raw(deedbeef)#89f8spxm'],
  ])('warns of the invalid vector of %s', async (_, text) => expect(await check(text)).toEqual(['wrong-character']));

  it.each<[string, string, string, string[]]>([
    [
      'a multisig key',
      'xprv',
      'ZprvAhadJRUYsNge9HxeZ18KMfp68TkUBPuZr176USbh7A7hnubaissYpnC7cwu7WPPKCr4bfK1aTrqBvtcDA9UtnESPdFKeZans2Qqk99pf1wu',
      ['multisig'],
    ],
    [
      'one private key of the two needed',
      'descriptor',
      `wsh(multi(2,${XPRV},${XPUB}))`,
      ['no-checksum', 'one-of-several'],
    ],
    ['a seed with its descriptor', 'seed', `${SEED}\n${DESCRIPTOR}`, []],
    ['a wrong seed with a right key', 'file', `${SEED.replace('yellow', 'year')}\n${NSEC}`, ['wrong-word']],
    ['a seed under a title', 'file', `My savings, 2024\n\n${SEED}`, []],
    ['a seed after a label', 'note', `Seed phrase: ${SEED}`, []],
    ['a seed after a label', 'bip39', `Seed phrase: ${SEED}`, ['extra-text']],
    ['a seed and a passphrase', 'bip39', `${SEED}\n1234`, ['extra-text']],
    [
      'a wrong seed in a letter',
      'note',
      `Dear Ben, these are my words:\n${SEED.replace('wave', 'wafe')}\nWith love from your mum`,
      ['wrong-word'],
    ],
    [
      'two shares, one of them wrong',
      'file',
      `${SHARE}\n${SHARE.replace('fancy', 'acid')}`,
      ['one-of-several', 'wrong-word'],
    ],
    ['a descriptor in JSON', 'file', JSON.stringify({ desc: DESCRIPTOR }).replaceAll('/', '\\/'), ['public-key']],
    ['a key cut short', 'file', NSEC.slice(0, 25), ['wrong-character']],
    ['a BIP-39 seed', 'electrum', SEED, ['other-format']],
    ['an extended key', 'nsec', XPRV, ['other-format']],
    ['a seed and a Chinese passphrase', 'bip39', `${SEED} 水獭`, ['extra-text']],
    ['program code', 'file', 'label = tr(message_text)', []],
    ['Chinese prose', 'note', '我的房子和所有的钱都给我的两个孩子', []],
    ['a sentence', 'note', 'The key to the safe is under the blue flower pot in the garden.', []],
  ])('checks %s of kind %s', async (_, kind, text, warnings) => expect(await check(text, kind)).toEqual(warnings));

  it('reads a seed saved as UTF-16', async () => {
    const bytes = Uint8Array.from([0xff, 0xfe, ...[...utf8(SEED)].flatMap((byte) => [byte, 0])]);
    expect(await checkSecret({ kind: 'bip39', bytes })).toEqual([]);
  });

  it('warns of any letter or digit inserted into a key', async () => {
    const edits = fc.tuple(fc.constantFrom(NSEC, XPRV), fc.nat(60), fc.constantFrom('q', '0', 'l', 'B', 'é', '字'));
    for (const [key, at, extra] of await fc.sample(edits, { seed: 1, numRuns: 40 }))
      expect(await check(key.slice(0, at) + extra + key.slice(at))).not.toEqual([]);
  });

  it('reports arbitrary bytes as unrecognised', async () => {
    for (const bytes of await fc.sample(fc.uint8Array({ maxLength: 200, size: 'max' }), { seed: 1, numRuns: 30 }))
      expect(await checkSecret({ kind: 'seed', bytes })).toEqual(['unrecognised']);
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

  it.each(['Will.GDOC', 'Will.pdf.lnk', '.Will.pdf.icloud', 'Will.webloc', 'Will.paper'])(
    'recognises the link %s',
    async (fileName) => {
      expect(await checkSecret({ kind: 'file', bytes: utf8('{}'), fileName })).toEqual(['link-file']);
    },
  );

  it.each([
    '[DEFAULT]\r\n[InternetShortcut]\r\nURL=https://example.org',
    '{"url": "https://example.org", "doc_id": "1"}',
    '<plist><dict>\n<key>URL</key>\n<string>https://example.org</string>\n</dict></plist>',
    'https://example.org/will\n',
    'L\0\0\0\u0001\u0014\u0002\0',
  ])('recognises the renamed link %j', async (text) => expect(await check(text, 'file')).toEqual(['link-file']));

  it('warns about a database unless it is known to have no journal', async () => {
    const file = { kind: 'file', bytes: utf8('SQLite format 3\0\u0002\0\u0002\u0002') };
    expect(await checkSecret({ ...file, hasJournal: true })).toEqual(['database-in-use']);
    expect(await checkSecret(file)).toEqual(['database-may-be-in-use']);
    expect(await checkSecret({ ...file, hasJournal: false })).toEqual([]);
  });
});

describe('canonicalSecret', () => {
  it.each([SEED, SHARE, MONERO, NSEC])('ignores the case and spacing of secret %#', async (secret) => {
    expect(await canonicalSecret(` ${secret.toUpperCase()}\n`)).toBe(secret);
  });

  it.each([`${SEED} 1234`, `${NSEC} 1234`, '1234', XPUB, DESCRIPTOR])(
    'returns nothing for text %#, which may be guessable',
    async (text) => {
      expect(await canonicalSecret(text)).toBeNull();
    },
  );
});

describe('a passphrase after a numbered seed', () => {
  const numbered = SEED.split(' ').map((word, at) => `${String(at + 1)}. ${word}`);

  it.each([
    ['13. Otter47', 'Otter47'],
    ['Passphrase:\nOtter47', 'Otter47'],
    ['13) Contraseña: Otter47', 'Otter47'],
    ['13.Otter47', null],
    ['13,Otter47', null],
    ['13Otter47', null],
    ['13. 1347', '1347'],
    ['"Otter47"', null],
    ['13 Otters', null],
    ['Trezor: Otter47', null],
    ['Passphrase Otter47', null],
  ])('reads %j as %j', (line, passphrase) => {
    expect(checkSeedPhrase([...numbered, line].join('\n'))).toMatchObject({ status: 'extra', passphrase });
  });
});
