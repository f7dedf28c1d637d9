// @tier ci
import { describe, expect, it } from '@jest/globals';
import { concatBytes, utf8 } from '@wardkeep/crypto/internal';
import { mutatedBytes, outcomesOf } from '@wardkeep/testing';
import { gzipSync, zipSync, type Zippable } from 'fflate';
import { InputError } from '../../core/index.js';
import { findShares } from './find-shares.js';
import { listArchive, newArchiveBudget } from './read-archive.js';
import { base64, lockedShare, messageOf, shareOf } from './vault-share.fixture.js';

const phone = shareOf().bytes.reveal();
const laptop = shareOf({ device: 'Laptop-3B4' }).bytes.reveal();
const zip = (files: Zippable, level: 0 | 6 = 6): Uint8Array => zipSync(files, { level, mtime: Date.UTC(2020, 1) });
const BOTH = { 'shares/phone.vult': phone, 'shares/renamed.txt': laptop, '__MACOSX/._phone.vult': utf8('\0\u0005') };

function tar(files: Readonly<Record<string, Uint8Array>>): Uint8Array {
  const blocks = Object.entries(files).map(([name, content]) => {
    const block = new Uint8Array(512 * (1 + Math.ceil(content.length / 512)));
    block.set(utf8(name));
    block.set(utf8(content.length.toString(8).padStart(11, '0')), 124);
    block.set(utf8('ustar'), 257);
    block.set(content, 512);
    return block;
  });
  return concatBytes(...blocks, new Uint8Array(1024));
}

/** Sets a byte in every entry of a zip's central directory. */
function withEntryByte(archive: Uint8Array, offset: number, value: number): Uint8Array {
  const changed = archive.slice();
  const text = String.fromCharCode(...archive);
  for (let at = text.indexOf('PK\u0001\u0002'); at >= 0; at = text.indexOf('PK\u0001\u0002', at + 1)) {
    changed[at + offset] = value;
  }
  return changed;
}

const devicesIn = async (bytes: Uint8Array, name = 'backup'): Promise<unknown[]> =>
  (await findShares(bytes, name)).map(({ stored }) => stored.device ?? stored.fileName);

describe('findShares', () => {
  it.each([
    ['a zip', zip(BOTH)],
    ['an uncompressed zip', zip(BOTH, 0)],
    ['a zip in a zip', zip({ 'a.vult': phone, 'inner.zip': zip({ 'b.vult': laptop }) })],
    ['a zip that understates its sizes', withEntryByte(zip(BOTH), 25, 0)],
    ['a tar archive', tar(BOTH)],
    ['a compressed tar archive', gzipSync(tar(BOTH))],
  ])('finds both shares in %s, whatever their names', async (_, archive) => {
    expect(await devicesIn(archive)).toEqual(['Phone-1A2', 'Laptop-3B4']);
  });

  it('falls back to the file names in an encrypted zip', async () => {
    expect(await devicesIn(withEntryByte(zip(BOTH), 8, 1))).toEqual(['phone.vult']);
  });

  it('finds nothing in other archives, or in text that starts like one', async () => {
    expect(await devicesIn(zip({ 'word/document.xml': utf8('<w/>') }), 'will.docx')).toEqual([]);
    expect(await devicesIn(utf8('PKI notes'))).toEqual([]);
  });

  it.each([
    ['a byte order mark', (text: string) => utf8(`\ufeff${text}\r\n`)],
    ['wrapped lines', (text: string) => utf8(text.replace(/.{64}/g, '$&\r\n'))],
    ['UTF-16', (text: string) => Uint8Array.of(0xff, 0xfe, ...[...utf8(text)].flatMap((byte) => [byte, 0]))],
  ])('reads a share that an editor saved with %s', async (_, save) => {
    expect(await devicesIn(save(String.fromCharCode(...phone)))).toEqual(['Phone-1A2']);
  });

  it('throws VAULT_PASSWORD_WRONG if the password opens no share of an archive', async () => {
    const archive = zip({ 'a.vult': lockedShare('', 'ab').bytes.reveal() });
    await expect(findShares(archive, 'a.zip', 'otter')).rejects.toThrowCode('VAULT_PASSWORD_WRONG');
  });

  it('reports all shares after the 64th as one unknown share', async () => {
    const files = Object.fromEntries(Array.from({ length: 70 }, (_, at) => [`${String(at)}.vult`, phone]));
    expect((await devicesIn(zip(files, 0))).slice(63)).toEqual(['Phone-1A2', 'more.vult']);
  });
});

describe('the work spent on an archive', () => {
  const readAll = (archive: Uint8Array, budget = newArchiveBudget()): unknown[] =>
    [...listArchive(archive, 'a.zip', budget)!].map((file) => file.read()?.length);

  it('ends one step after the budget of bytes, however far the data would expand', () => {
    const budget = { bytes: 100_000, files: 10 };
    expect(readAll(zip({ bomb: new Uint8Array(12_000_000), 'a.vult': phone }), budget)).toEqual([undefined, undefined]);
    expect(budget.bytes).toBeGreaterThan(-4_500_000);
  });

  it('ends at the budget of files', () => {
    expect(readAll(zip({ a: phone, b: phone }), { bytes: 100_000, files: 1 })).toEqual([phone.length, undefined]);
  });

  it('ends at the third level of nesting', async () => {
    const nested = (depth: number): Uint8Array => zip({ a: depth === 1 ? phone : nested(depth - 1) });
    expect([await devicesIn(nested(3)), await devicesIn(nested(4))]).toEqual([['Phone-1A2'], []]);
  });
});

describe('fuzzed input yields shares or a coded error', () => {
  const count = async (bytes: Uint8Array, name: string): Promise<string> => {
    const found = await findShares(bytes, name);
    for (const { stored } of found) expect(stored.fileName.length).toBeLessThanOrEqual(80);
    return String(found.length);
  };
  const unwrap = (text: Uint8Array): Uint8Array =>
    Uint8Array.from(atob(String.fromCharCode(...text)), (character) => character.charCodeAt(0));
  const container = unwrap(phone);
  // The version field, the vault's tag and its two bytes of length come first.
  const vault = unwrap(container.subarray(5));

  it.each([
    ['file', phone, (bytes: Uint8Array) => bytes],
    ['container', container, (bytes: Uint8Array) => utf8(base64(bytes))],
    ['vault', vault, (bytes: Uint8Array) => utf8(base64(messageOf([1, 1], [2, base64(bytes)])))],
  ])('for a mutated %s', async (_, sample, wrap) => {
    const outcomes = await outcomesOf(mutatedBytes(sample), (bytes) => count(wrap(bytes), 'a.vult'), 300, [InputError]);
    expect(outcomes).toEqual(['1', 'VAULT_SHARE_DAMAGED']);
  });

  it.each([
    ['zip', [zip(BOTH), zip(BOTH, 0)]],
    ['tar', [tar(BOTH), gzipSync(tar(BOTH), { mtime: 1 })]],
  ])('for a mutated %s archive', async (_, samples) => {
    const outcomes = await outcomesOf(mutatedBytes(...samples), (bytes) => count(bytes, 'archive'), 300, [InputError]);
    expect(outcomes).toEqual(expect.arrayContaining(['0', '1', '2']));
  });
});
