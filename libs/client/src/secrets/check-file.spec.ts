import { describe, expect, it } from '@jest/globals';
import { utf8 } from '@wardkeep/crypto/internal';
import { checkSecret } from './check-secret.js';

const check = (bytes: Uint8Array, kind = 'file') => checkSecret({ kind, bytes, hasJournal: false });
const json = (value: object): Uint8Array => utf8(JSON.stringify(value, null, 2));
const zip = (flags: number): Uint8Array =>
  Uint8Array.of(
    ...utf8('PK\u0003\u0004'),
    20,
    0,
    flags,
    ...new Uint8Array(40),
    ...utf8('PK\u0005\u0006'),
    ...new Uint8Array(18),
  );

describe('a file that holds nothing', () => {
  it.each([
    ['zeros', new Uint8Array(200_000)],
    ['erased flash memory', new Uint8Array(64).fill(255)],
    ['a line break', utf8('\uFEFF \r\n')],
    ['a line break in UTF-16', Uint8Array.of(0xff, 0xfe, 13, 0, 10, 0)],
  ])('gets a warning if it has %s', async (_, bytes) => expect(await check(bytes)).toEqual(['blank-file']));

  it('is not confused with a PIN, a passphrase of spaces, or a disk image that begins with zeros', async () => {
    expect(await check(utf8('0000'))).toEqual([]);
    expect(await check(utf8('  '), 'bip39-passphrase')).toEqual([]);
    expect(await check(new Uint8Array(400_000).fill(1, 100_000, 100_001))).toEqual([]);
  });
});

describe('a file that needs something else to open', () => {
  const encrypted = { encrypted: true, encKeyValidation_DO_NOT_EDIT: '2.AAAA|AAAA|AAAA' };

  it("gets a warning if only a password manager's account opens it", async () => {
    expect(await check(json({ folders: [{}], ...encrypted, items: [] }))).toEqual(['needs-account']);
    expect(await check(json({ encrypted: false, items: [] }))).toEqual([]);
  });

  it.each([
    ['an export', json({ passwordProtected: true, ...encrypted, data: '' })],
    ['a zip archive', zip(1)],
    ['a PDF', utf8('%PDF-1.7\ntrailer <</Encrypt 5 0 R>>\n%%EOF\n')],
  ])(
    'gets no warning of its own if it is %s with a password, since the apps mention one for every file',
    async (_, bytes) => {
      expect(await check(bytes)).toEqual([]);
    },
  );
});

it.each([
  ['zip archive', zip(0), 30],
  ['PDF', utf8('%PDF-1.7\ntrailer <</Root 1 0 R>>\n%%EOF\n'), 10],
])('warns of a %s only if it is cut short', async (_, bytes, lost) => {
  expect(await check(bytes, 'will')).toEqual([]);
  expect(await check(bytes.subarray(0, -lost), 'will')).toEqual(['cut-short']);
});

it.each<[string, (text: string) => string]>([
  ['padded with zeros', (text) => text.padEnd(512, '\0')],
  ['in UTF-16 without a byte order mark', (text) => text.replace(/./g, '$&\0')],
])('checks a seed that is %s', async (_, save) => {
  const seed = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
  expect(await check(utf8(save(seed)))).toEqual([]);
  expect(await check(utf8(save(seed)), 'bip39')).toEqual(['extra-text']);
  expect(await check(utf8(save(seed.replace('yellow', 'year'))))).toEqual(['wrong-word']);
});
