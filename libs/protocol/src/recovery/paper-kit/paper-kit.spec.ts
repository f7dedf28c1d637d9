import { beforeAll, describe, expect, it } from '@jest/globals';
import { systemRng, utf8 } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { encodePaperKit, KitError, parsePaperKit } from './paper-kit.js';
import { linesOnSheet, missingLine, openKit, readKitCode, readKitLines, type KitRead } from './read-kit.js';
import { MAX_SHEETS, OWN_LINES, splitKit, type KitSheet } from './split-kit.js';

const LETTERS = 'Q P Z R Y 9 X 8 G F 2 T V D W 0 S 3 J N 5 4 K H C E 6 M U A 7 L'.split(' ');
const RUNS = { numRuns: 40 };
const typed = ({ lines }: KitSheet, from = 0, to = lines.length): string => lines.slice(from, to).join('\n');
const scanned = (sheets: readonly KitSheet[]): KitRead =>
  sheets.flatMap(({ codes }) => codes).reduce<KitRead | null>(readKitCode, null) as KitRead;

/** Alters a sheet's key share, like a forger who also fixes the checksums. */
const forge = (read: KitRead, sheet: number): KitRead => {
  const part = read.parts.get(sheet)!.slice();
  part.set(systemRng.bytes(part.length - 1));
  return { ...read, parts: new Map(read.parts).set(sheet, part) };
};

/** A kit, how it is split, and some of its sheets in any order. */
const splits = fc
  .record({
    kit: fc.uint8Array({ maxLength: 900 }),
    count: fc.integer({ min: 2, max: 7 }),
    share: fc.double({ min: 0, max: 1, noNaN: true }),
  })
  .chain(({ kit, count, share }) => {
    const needed = 2 + Math.floor(share * (count - 1.000001));
    const all = Array.from({ length: count }, (_, at) => at);
    const some = (size: number) => fc.shuffledSubarray(all, { minLength: size, maxLength: size });
    return fc.record({
      kit: fc.constant(kit),
      count: fc.constant(count),
      needed: fc.constant(needed),
      enough: some(needed),
      tooFew: some(needed - 1),
    });
  });

describe('when a kit is split', () => {
  it('is recovered byte for byte from any threshold of sheets, and not from fewer', async () => {
    const holds = fc.property(splits, async ({ kit, count, needed, enough, tooFew }) => {
      const sheets = await splitKit(kit, needed, count, systemRng);
      const pick = (places: readonly number[]) => places.map((at) => sheets[at]!);
      expect(await openKit(scanned(pick(enough)))).toEqual({ kit: new Uint8Array(kit), altered: [] });
      const names = tooFew.map((at) => at + 1).toSorted((a, b) => a - b);
      await expect(openKit(scanned(pick(tooFew)))).rejects.toThrow(`got ${names.join(', ')}`);
    });
    await fc.assert(holds, RUNS);
  });

  it('rejects a sheet from another split of the same kit, and names that sheet', async () => {
    const holds = fc.property(splits, async ({ kit, count, needed, enough }) => {
      const [sheets, others] = [
        await splitKit(kit, needed, count, systemRng),
        await splitKit(kit, needed, count, systemRng),
      ];
      const [odd = 0, ...rest] = enough;
      const read = scanned(rest.map((at) => sheets[at]!));
      const other = others[odd]!;
      for (const take of [() => readKitCode(read, other.codes[0]!), () => readKitLines(read, typed(other))]) {
        expect(take).toThrow(`sheet ${String(odd + 1)} belongs to another set, “${other.words.join(' ')}”`);
      }
    });
    await fc.assert(holds, RUNS);
  });

  it.each([
    [1, 3],
    [4, 3],
    [2, MAX_SHEETS + 1],
    [2.5, 3],
  ])('throws KIT_SHEETS_INVALID for a threshold of %s with %s sheets', async (needed, count) => {
    await expect(splitKit(utf8('kit'), needed, count, systemRng)).rejects.toMatchObject({ code: 'KIT_SHEETS_INVALID' });
  });

  it('throws KIT_TOO_LARGE for a kit above the size limit', async () => {
    await expect(splitKit(systemRng.bytes(9000), 2, 3, systemRng)).rejects.toMatchObject({ code: 'KIT_TOO_LARGE' });
  });
});

describe('when sheets are typed', () => {
  const kit = utf8('the way back to the boat, and what we called it: Margit. '.repeat(4));
  let sheets: readonly KitSheet[];
  let first: KitSheet;
  let second: KitSheet;
  beforeAll(async () => {
    sheets = await splitKit(kit, 2, 3, systemRng);
    [first, second] = sheets as [KitSheet, KitSheet];
  });

  it('needs only the first three lines of the second sheet', async () => {
    const { read, wrongLine, sheet } = readKitLines(null, typed(first));
    expect([wrongLine, sheet, missingLine(read!), linesOnSheet(read!)]).toEqual([null, 1, null, first.lines.length]);
    const both = readKitLines(read, typed(second, 0, OWN_LINES));
    expect((await openKit(both.read!)).kit).toEqual(kit);
  });

  it('tolerates case, separators, line numbers and look-alike characters', () => {
    const lines = first.lines.map((line, at) => {
      const groups = line.replaceAll('0', 'O').match(/.{1,4}/g)!;
      return ` ${String(at + 1)}. ${groups
        .join(' - ')
        .toLowerCase()
        .replaceAll('l', at % 2 === 0 ? '1' : 'I')} `;
    });
    expect(readKitLines(null, lines.join('\n\n'))).toMatchObject({ wrongLine: null, sheet: 1 });
  });

  it('reports the line with a wrong character, and keeps the lines before it', async () => {
    const place = fc.record({
      line: fc.nat(),
      at: fc.nat(),
      letter: fc.constantFrom(...LETTERS),
    });
    const holds = fc.property(place, ({ line, at, letter }) => {
      const row = line % first.lines.length;
      const text = first.lines[row]!;
      const spot = at % text.length;
      fc.pre(text[spot] !== letter);
      const lines = first.lines.with(row, `${text.slice(0, spot)}${letter}${text.slice(spot + 1)}`);
      const { read, wrongLine } = readKitLines(null, lines.join('\n'));
      expect(wrongLine).toBe(row + 1);
      expect(read?.common.size ?? 0).toBe(Math.max(0, row - OWN_LINES));
    });
    await fc.assert(holds);
  });

  it.each([
    ['two lines are swapped', (lines: readonly string[]) => [...lines.slice(0, 4), lines[5]!, lines[4]!], 5],
    ['a line was left out', (lines: readonly string[]) => lines.toSpliced(6, 1), 7],
    ['the second line is from another sheet', (lines: readonly string[]) => lines.with(1, second.lines[1]!), 2],
    ['an extra line is typed', (lines: readonly string[]) => [...lines, lines[5]!], undefined],
  ])('reports the wrong line when %s', (_, change, line) => {
    const { wrongLine } = readKitLines(null, change(first.lines).join('\n'));
    expect(wrongLine).toBe(line ?? first.lines.length + 1);
  });

  it('returns no result and no error for blank input', () => {
    expect(readKitLines(null, ' \n ')).toEqual({ read: null, wrongLine: null, sheet: null });
  });

  it('throws KIT_LINES_MISSING for incomplete sheets, and completes them from a scanned code', async () => {
    const { read } = readKitLines(null, typed(first, 0, 5));
    const both = readKitLines(read, typed(second, 0, OWN_LINES)).read!;
    await expect(openKit(both)).rejects.toMatchObject({ code: 'KIT_LINES_MISSING', at: { line: 6 } });
    expect((await openKit(second.codes.reduce(readKitCode, both))).kit).toEqual(kit);
  });

  it('throws KIT_ALTERED for sheets that somebody has forged', async () => {
    const read = scanned([first, second]);
    await expect(openKit(forge(read, 2))).rejects.toMatchObject({ code: 'KIT_ALTERED' });
    await expect(openKit({ ...read, needed: 1 })).rejects.toMatchObject({ code: 'KIT_ALTERED' });
  });

  it('throws KIT_LINES_ALTERED for forged common lines, until a whole sheet is read again', async () => {
    const read = scanned([first, second]);
    const forged = { ...read, common: new Map(read.common).set(4, new Uint8Array(16)) };
    await expect(openKit(forged)).rejects.toMatchObject({ code: 'KIT_LINES_ALTERED' });
    expect((await openKit(readKitLines(forged, typed(first)).read!)).kit).toEqual(kit);
  });

  it('ignores extra lines left by a forged length', async () => {
    const read = scanned([first, second]);
    const common = new Map(read.common).set(linesOnSheet(read) + 1, new Uint8Array(16));
    expect((await openKit({ ...read, common })).kit).toEqual(kit);
  });

  it.each([1, 2, 3])('opens the kit when sheet %i is forged, and reports that sheet', async (sheet) => {
    expect(await openKit(forge(scanned(sheets), sheet))).toEqual({ kit, altered: [sheet] });
  });

  it('identifies three forged sheets of six, and throws KIT_ALTERED for four', async () => {
    const read = scanned(await splitKit(kit, 3, 6, systemRng));
    expect(await openKit([1, 2, 3].reduce(forge, read))).toEqual({ kit, altered: [1, 2, 3] });
    await expect(openKit([1, 2, 3, 4].reduce(forge, read))).rejects.toMatchObject({ code: 'KIT_ALTERED' });
  });

  it.each(['', 'wk1qqqq', 'WKS1', 'WKS1/4/ABC', 'wt1/abcdefgh/1/3/part'])('throws KIT_NOT_A_SHEET for “%s”', (code) => {
    expect(() => readKitCode(null, code)).toThrow(expect.objectContaining({ code: 'KIT_NOT_A_SHEET' }));
  });
});

describe('paper kit encoding', () => {
  const kit = {
    federation: 'Valley',
    invite: 'wk1abc',
    guardians: [{ name: 'Ada', contact: '+1 555 0100' }],
    note: 'Märgit',
  };

  it('round-trips a kit', () => {
    expect(parsePaperKit(encodePaperKit(kit))).toEqual(kit);
  });

  it.each(['', '{}', '[2,"Valley","wk1abc",[],""]', '[1,"Valley"]'])('throws KIT_NOT_A_SHEET for “%s”', (text) => {
    expect(() => parsePaperKit(utf8(text))).toThrow(KitError);
    expect(() => parsePaperKit(utf8(text))).toThrow(expect.objectContaining({ code: 'KIT_NOT_A_SHEET' }));
  });
});
