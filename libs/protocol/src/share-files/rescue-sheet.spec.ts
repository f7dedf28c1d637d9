import { describe, expect, it } from '@jest/globals';
import {
  ageRecipientOf,
  type Chunks,
  concatBytes,
  derivedRng,
  encryptAgeTo,
  SecretBytes,
} from '@wardkeep/crypto/internal';
import { encryptShareFile } from './container.js';
import type { ShareFileHeader } from './header.js';
import { readShareFileHeader } from './read-share-file.js';
import {
  createRescueSheet,
  encodeRescueSheet,
  parseRescueKeys,
  parseRescueSheet,
  printedRescueSheet,
  rootKeyFingerprint,
} from './rescue-sheet.js';
import { SHARE_FILE_START_BYTES, shareFileLock, unwrapShareFileKey } from './unlock.js';
import { writeShareFile } from './write-share-file.js';

const rng = derivedRng(new Uint8Array(32), 'sheets');
const rootKey = SecretBytes.random(rng, 32);
const about = {
  fingerprint: rootKeyFingerprint(rootKey),
  guardian: 'Añna',
  storage: 'https://dav.example/a',
  now: Date.UTC(2027, 0, 31),
};
const [sheet, replaced] = [createRescueSheet(about, rng), createRescueSheet(about, rng)];
const scanned = encodeRescueSheet(sheet);
const [key, fingerprint] = Object.values(printedRescueSheet(sheet)).map((groups) => groups.join(' ')) as [
  string,
  string,
];
const typed = `${key}\n${fingerprint}`;
const coded = (code: string, text = '') => expect.objectContaining({ code, message: expect.stringContaining(text) });

describe('parseRescueSheet', () => {
  it('returns the notes of a scanned sheet, and null for those that were not typed', () => {
    expect(parseRescueSheet(scanned)).toMatchObject({ guardian: 'Añna', storage: about.storage, madeOn: '2027-01-31' });
    expect(parseRescueSheet(typed)).toMatchObject({ guardian: null, storage: null, madeOn: null });
  });

  it.each([
    ['with labels, in the other order', `Huella: ${fingerprint}\nKey: ${key}`],
    ['with Persian digits', typed.replace(/\d/g, (digit) => Number(digit).toLocaleString('fa'))],
    ['in lower case, with long dashes', typed.toLowerCase().replaceAll('-', '–')],
    ['with a line for each group', typed.replaceAll(' ', '\r\n')],
    ['with lookalikes', typed.replaceAll('0', 'O').replaceAll('1', 'l').replaceAll('L', '1').replaceAll('8', 'B')],
    ['in a single line', scanned.replaceAll('\n', ' ')],
    ['twice', scanned + typed],
    ['whose name resembles a code', encodeRescueSheet({ ...sheet, guardian: 'x\nWKROOT1 AGE-SECRET-KEY-PQ-1' })],
  ])('reads a sheet %s', (_, text) => {
    const read = parseRescueSheet(text);
    expect([read.identity.equals(sheet.identity), read.fingerprint]).toEqual([true, sheet.fingerprint]);
  });

  it('names the code with a wrong character, wherever that is', () => {
    for (const { 0: letter, index } of typed.matchAll(/\w/g)) {
      const text = typed.slice(0, index) + (letter === 'X' ? 'Y' : 'X') + typed.slice(index + 1);
      const name = index < key.length ? "sheet's key" : "sheet's check code";
      expect(() => parseRescueSheet(text)).toThrow(coded('RESCUE_SHEET_INVALID', name));
    }
  });

  it.each([
    ['RESCUE_SHEET_INVALID', 'check code is missing', key],
    ['RESCUE_SHEET_INVALID', 'several', scanned + encodeRescueSheet(replaced)],
    ['RESCUE_SHEET_INVALID', 'at most 65536', scanned.padEnd(65_537)],
    ['RESCUE_SHEET_NEWER', 'format 2', scanned.replace('format 1', 'format 2')],
  ])('throws %s: %s', (code, message, text) => {
    expect(() => parseRescueSheet(text)).toThrow(coded(code, message));
  });
});

const HEADER: ShareFileHeader = {
  wardkeep: 'share-file',
  format: 1,
  software: '0.11.0',
  schema: 'initial',
  createdAt: 5,
  guardian: 'Añna',
  place: null,
  backups: 1,
};

async function gather(chunks: Chunks): Promise<Uint8Array> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return concatBytes(...all);
}

function plain(root = rootKey, rows = 1, onRow = (): unknown => null): Chunks {
  async function* pages() {
    for (let row = 0; row < rows; row++) {
      onRow();
      yield [['x'.repeat(65_536)]];
    }
  }
  return writeShareFile(HEADER, root, [{ table: 'parts', columns: { id: 'text' }, pages: pages() }]);
}

const recipient = await ageRecipientOf(sheet.identity);
const copy = await gather(encryptAgeTo(plain(rootKey, 6), recipient));
const withPassphrase = await gather(encryptShareFile(plain(), 'otters', 1));
const unencrypted = await gather(plain());

describe('a copy', () => {
  it('is told apart from other share files', async () => {
    expect(await Promise.all([copy, withPassphrase, unencrypted].map(shareFileLock))).toEqual([
      'sheet',
      'passphrase',
      'none',
    ]);
  });

  it('gives its header from its first bytes, to its sheet, its file key or a pile of keys', async () => {
    const start = copy.subarray(0, SHARE_FILE_START_BYTES);
    const fileKey = await unwrapShareFileKey(start, sheet.identity);
    const identity = parseRescueKeys(encodeRescueSheet(replaced) + key);
    for (const secret of [sheet, { fileKey }, { identity }])
      expect(await readShareFileHeader(start, secret)).toEqual(HEADER);
  });

  it('is written and read only as far as it is needed', async () => {
    let rows = 0;
    await readShareFileHeader(
      encryptAgeTo(
        plain(rootKey, 1000, () => rows++),
        recipient,
      ),
      sheet,
    );
    expect(rows).toBeLessThan(20);
  });

  it("does not open with another copy's file key", async () => {
    const fileKey = await unwrapShareFileKey(await gather(encryptAgeTo(plain(), recipient)), sheet.identity);
    await expect(readShareFileHeader(copy, { fileKey })).rejects.toThrow(coded('SHARE_FILE_ALTERED'));
  });

  it('says which secret is wrong or missing', async () => {
    await expect(readShareFileHeader(copy, replaced)).rejects.toThrow(coded('RESCUE_SHEET_WRONG'));
    for (const file of [copy, unencrypted])
      await expect(unwrapShareFileKey(file, replaced.identity)).rejects.toThrow(coded('RESCUE_SHEET_WRONG'));
    for (const secret of [null, 'otters'])
      await expect(readShareFileHeader(copy, secret)).rejects.toThrow(coded('RESCUE_SHEET_MISSING'));
    await expect(readShareFileHeader(withPassphrase, sheet)).rejects.toThrow(coded('PASSPHRASE_MISSING'));
  });

  it('throws SHARE_FILE_FORGED if it has another root key, encrypted or not', async () => {
    const other = SecretBytes.random(rng, 32);
    for (const file of [encryptAgeTo(plain(other), recipient), plain(other)])
      await expect(readShareFileHeader(file, sheet)).rejects.toThrow(coded('SHARE_FILE_FORGED'));
  });

  it('is not written for a mistyped recipient', async () => {
    await expect(gather(encryptAgeTo(plain(), recipient.slice(0, -1)))).rejects.toThrow(coded('PARAMETER_INVALID'));
  });
});
