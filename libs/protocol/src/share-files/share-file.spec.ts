// @tier ci
import { describe, expect, it } from '@jest/globals';
import { concatBytes, decryptAge, encryptAge, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { shareFileName, type ShareFileHeader } from './header.js';
import { openShareFile } from './read-share-file.js';
import { writeShareFile, type ShareCell, type ShareTable } from './write-share-file.js';
import * as fc from 'fast-check';
import { encryptShareFile, openContainer } from './container.js';

const PASSPHRASE = 'correct horse';
const HEADER: ShareFileHeader = {
  wardkeep: 'share-file',
  format: 1,
  software: '0.1.0',
  schema: '20260101000000_initial',
  createdAt: 5,
  guardian: 'Änna & Co.',
  place: {
    federationId: 'A'.repeat(43) as never,
    federation: 'Harbour mint',
    index: 2,
    epoch: 1,
    generation: 1,
    guardians: 5,
    recoverThreshold: 3,
    approvalThreshold: 3,
  },
  backups: 3,
};
const rootKey = SecretBytes.from(new Uint8Array(32).fill(7));

async function* pages(rows: readonly (readonly ShareCell[])[]) {
  yield Promise.resolve(rows.slice(0, 1));
  yield Promise.resolve(rows.slice(1));
}
const settings = [
  ['a', 'ü\n"'],
  ['b', ''],
] as const;
const parts = [
  ['m', 1, new Uint8Array([0, 255, 10])],
  ['m', 2, null],
] as const;
const tables = (): ShareTable[] => [
  { table: 'settings', columns: { key: 'text', value: 'text' }, pages: pages(settings) },
  { table: 'parts', columns: { id: 'text', epoch: 'integer', sealed: 'blob?' }, pages: pages(parts) },
];

async function gather(chunks: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return concatBytes(...all);
}
async function* pieces(bytes: Uint8Array, size = 1000): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield Promise.resolve(bytes.subarray(at, at + size));
}
const plainFile = (header = HEADER): Promise<Uint8Array> => gather(writeShareFile(header, rootKey, tables()));
const sealedFile = async (): Promise<Uint8Array> => gather(encryptAge(pieces(await plainFile()), PASSPHRASE, 1));

async function readAll(bytes: Uint8Array, passphrase: string | null = PASSPHRASE, size?: number) {
  const opened = await openShareFile(pieces(bytes, size), passphrase);
  const rows = [];
  for await (const { table, cells } of opened.rows) rows.push([table.name, ...cells]);
  return { ...opened, rows };
}
const codeFor = (bytes: Uint8Array, passphrase?: string | null): Promise<string> =>
  readAll(bytes, passphrase).then(
    () => 'none',
    (error: unknown) => (error as { code?: string }).code ?? 'no code',
  );

describe('a share file', () => {
  it.each([1, 7, 100_000])('round-trips its header, root key and rows, read in chunks of %d bytes', async (size) => {
    for (const file of [await sealedFile(), await plainFile()]) {
      const read = await readAll(file, PASSPHRASE, size);
      expect(read.header).toEqual(HEADER);
      expect(read.rootKey.equals(rootKey)).toBe(true);
      expect(read.rows).toEqual([
        ...settings.map((row) => ['settings', ...row]),
        ...parts.map((row) => ['parts', ...row]),
      ]);
    }
  });

  it('is named after the federation, guardian, epoch and share', () => {
    expect(shareFileName(HEADER)).toBe('harbour-mint-anna-co-epoch1-share2of5.wkshare');
    expect(shareFileName({ guardian: '../../etc', place: null })).toBe('etc.wkshare');
    expect(shareFileName({ guardian: '💥', place: null })).toBe('guardian.wkshare');
  });

  it('throws PASSPHRASE_MISSING without a passphrase, and PASSPHRASE_WRONG for a wrong one', async () => {
    expect(await codeFor(await sealedFile(), null)).toBe('PASSPHRASE_MISSING');
    expect(await codeFor(await sealedFile(), 'wrong')).toBe('PASSPHRASE_WRONG');
  });

  it('throws SHARE_FILE_UNKNOWN for other file types and for a malformed age header', async () => {
    for (const text of ['{"wardkeep":"device"}', '%PDF-1.7'.repeat(9)]) {
      expect(await codeFor(utf8(text))).toBe('SHARE_FILE_UNKNOWN');
    }
    expect(await codeFor(utf8('age-encryption.org/v1\n-> nonsense\n--- x\n'))).toBe('SHARE_FILE_UNKNOWN');
  });

  it.each<[string, (text: string) => string]>([
    ['Windows line ends', (text) => text.replaceAll('\n', '\r\n')],
    ['a byte order mark', (text) => `\uFEFF${text}`],
    ['blank lines and trailing spaces', (text) => `${text.replaceAll('\n', ' \n  \n')}\n`],
  ])('reads an unencrypted file that was saved again with %s', async (_title, save) => {
    const file = await plainFile();
    const saved = utf8(save(new TextDecoder().decode(file)));
    expect((await readAll(saved, null, 7)).rows).toEqual((await readAll(file)).rows);
  });

  it('throws SHARE_FILE_NEWER for a later format, even if its header does not parse', async () => {
    const later = { ...HEADER, format: 2, place: 'elsewhere' } as unknown as ShareFileHeader;
    expect(await codeFor(await plainFile(later))).toBe('SHARE_FILE_NEWER');
  });

  it('throws SHARE_FILE_TRUNCATED when cut off at any point', async () => {
    const [plain, sealed] = [await plainFile(), await sealedFile()];
    await fc.assert(
      fc.property(fc.double({ min: 0.15, max: 1, maxExcluded: true, noNaN: true }), async (share) => {
        expect(await codeFor(plain.subarray(0, Math.floor(plain.length * share)))).toBe('SHARE_FILE_TRUNCATED');
      }),
      { numRuns: 30 },
    );
    for (const kept of [0, 10, 60, 100]) {
      expect(await codeFor(sealed.subarray(0, kept))).toBe('SHARE_FILE_TRUNCATED');
    }
    for (const missing of [1, 100]) {
      expect(await codeFor(sealed.subarray(0, sealed.length - missing))).toBe('SHARE_FILE_TRUNCATED');
    }
  });

  it('throws a coded error for any altered byte, encrypted or not', async () => {
    const files = [await plainFile(), await sealedFile()];
    await fc.assert(
      fc.property(fc.constantFrom(...files), fc.nat(), fc.integer({ min: 1, max: 255 }), async (file, at, flip) => {
        const altered = Uint8Array.from(file);
        altered[at % file.length]! ^= flip;
        const code = await codeFor(altered);
        expect(code).toMatch(/^(SHARE_FILE_(ALTERED|TRUNCATED|UNKNOWN|NEWER)|PASSPHRASE_WRONG)$/);
      }),
      { numRuns: 150 },
    );
  });

  it('throws SHARE_FILE_ALTERED for rows that were added, taken away or come before their table', async () => {
    const lines = new TextDecoder().decode(await plainFile()).split('\n');
    const changed = [
      lines.toSpliced(4, 1),
      lines.toSpliced(4, 0, lines[4]!),
      lines.toSpliced(2, 1),
      [...lines.slice(0, -1), 'x', ''],
      lines.with(4, '["a","b","c"]'),
      lines.with(4, '["a",{}]'),
    ];
    for (const each of changed) expect(await codeFor(utf8(each.join('\n')))).toBe('SHARE_FILE_ALTERED');
    const wide = { table: 'settings', columns: { key: 'text' }, pages: pages(settings) };
    expect(await codeFor(await gather(writeShareFile(HEADER, rootKey, [wide])))).toBe('SHARE_FILE_ALTERED');
  });

  it('throws SHARE_FILE_ALTERED for an unterminated line, before memory runs out', async () => {
    async function* endless(): AsyncGenerator<Uint8Array> {
      yield utf8('{"wardkeep":"share-file","x":"');
      for (;;) yield Promise.resolve(new Uint8Array(8 * 1024 * 1024).fill(120));
    }
    await expect(openShareFile(endless(), null)).rejects.toMatchObject({ code: 'SHARE_FILE_ALTERED' });
  });
});

describe('when the passphrase of a share file has invisible characters', () => {
  const ODD = ['zwölf Möwen\r\n', ' zwo\u0308lf\u00a0Möwen\u200b', 'zwölf\nMöwen', '{\\rtf1 zw\ufffdlf}'];
  /** Earlier releases passed the text to age unchanged. */
  const earlier = async (text: string) => gather(encryptAge(pieces(await plainFile()), text, 1));

  it.each(ODD.slice(0, 2))('opens a new file with %j and with its normalised form, also in plain age', async (text) => {
    const file = await gather(encryptShareFile(pieces(await plainFile()), text, 1));
    expect([await codeFor(file, text), await codeFor(file, 'zwölf Möwen')]).toEqual(['none', 'none']);
    expect(await gather(decryptAge(pieces(file), 'zwölf Möwen'))).toEqual(await plainFile());
    expect(await codeFor(file, 'zwolf Mowen')).toBe('PASSPHRASE_WRONG');
  });

  it.each(ODD)("opens an earlier release's file with the same %j", async (text) => {
    expect(await codeFor(await earlier(text), text)).toBe('none');
  });

  it.each(['\n', '\r\n'])("opens an earlier release's file as typed, if its passphrase ended in %j", async (end) => {
    expect(await codeFor(await earlier(`zwölf Möwen${end}`), 'zwölf Möwen')).toBe('none');
  });

  it("opens an earlier release's file with a paste whose first line alone was kept", async () => {
    expect(await codeFor(await earlier('zwölf Möwen'), 'zwölf Möwen\nam Meer')).toBe('none');
  });
});

describe('when a share file is armored or was saved by a shell', () => {
  const armored = async (): Promise<string> => {
    const lines = Buffer.from(await sealedFile())
      .toString('base64')
      .replace(/.{64}(?!$)/g, '$&\n');
    return `-----BEGIN AGE ENCRYPTED FILE-----\n${lines}\n-----END AGE ENCRYPTED FILE-----\n`;
  };

  it.each([
    ['as age writes it', (text: string) => utf8(text)],
    ['with a byte order mark and blank lines', (text: string) => utf8(`\uFEFF\n${text}\n`.replaceAll('\n', ' \r\n'))],
    ['in UTF-16', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ])('reads armor %s, in pieces of any size', async (_title, save) => {
    const file = save(await armored());
    const { rows } = await readAll(await plainFile());
    for (const size of [1, 7, 5000]) expect((await readAll(file, PASSPHRASE, size)).rows).toEqual(rows);
    expect((await openContainer(pieces(file))).kind).toBe('encrypted');
    expect(await codeFor(file, null)).toBe('PASSPHRASE_MISSING');
  });

  it('distinguishes truncated armor from altered armor', async () => {
    const text = await armored();
    expect(await codeFor(utf8(text.slice(0, -101)))).toBe('SHARE_FILE_TRUNCATED');
    expect(await codeFor(utf8(`${text.slice(0, 400)}!${text.slice(401)}`))).toBe('SHARE_FILE_ALTERED');
  });

  it('reads an unencrypted file in UTF-16', async () => {
    const text = Buffer.from(await plainFile())
      .toString()
      .replaceAll('\n', '\r\n');
    expect(await codeFor(Buffer.from(`\uFEFF${text}`, 'utf16le'), null)).toBe('none');
  });
});

describe('when a line of a share file is long', () => {
  async function firstRow(line: string) {
    const head = [HEADER, { rootKey: 'A'.repeat(43) }, { table: 'settings', columns: { value: 'text' } }];
    const text = [...head.map((each) => JSON.stringify(each)), line, ''].join('\n');
    async function* chunks() {
      yield Promise.resolve(utf8(text));
    }
    return (await (await openShareFile(chunks(), null)).rows.next()).value;
  }

  it.each([
    ['values', `[${'0,'.repeat(70_000)}0]`],
    ['values after an escaped backslash', `["\\\\",${'0,'.repeat(70_000)}0]`],
    ['nested lists', '['.repeat(70_000)],
    ['nested objects', '{"a":'.repeat(70_000)],
  ])('rejects too many %s before parsing them', async (_, line) => {
    await expect(firstRow(line)).rejects.toMatchObject({
      code: 'SHARE_FILE_ALTERED',
      message: expect.stringContaining('too many values'),
    });
  });

  it('reads a text with as many commas, brackets and quotes', async () => {
    const text = '",[{'.repeat(70_000);
    expect(await firstRow(JSON.stringify([text]))).toMatchObject({ cells: [text] });
  });
});
