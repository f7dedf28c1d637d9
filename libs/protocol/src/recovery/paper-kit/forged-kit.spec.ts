import { deflateRawSync } from 'node:zlib';
import { describe, expect, it } from '@jest/globals';
import { sealAead, sha256, splitShards, systemRng } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { writeLine } from './kit-line.js';
import { KitError } from './paper-kit.js';
import { openKit, readKitLines, type KitRead } from './read-kit.js';
import { encodeSetParameters, ID_BYTES, MAX_UNPACKED_BYTES } from './split-kit.js';

const NOT_A_SHEET = { name: 'KitError', code: 'KIT_NOT_A_SHEET' };

/** Two valid sheets that hold arbitrary bytes instead of a compressed kit. */
async function sheetsAround(packed: Uint8Array): Promise<KitRead> {
  const key = systemRng.bytes(32);
  const { length } = sealAead(key, packed, new Uint8Array(), systemRng);
  const sealed = sealAead(key, packed, encodeSetParameters(2, 2, length), systemRng);
  const lines = Array.from({ length: Math.ceil(length / 16) }, (_, at) => sealed.slice(16 * at, 16 * at + 16));
  return {
    id: sha256(sealed).slice(0, ID_BYTES),
    words: [],
    needed: 2,
    count: 2,
    length,
    parts: new Map((await splitShards(key, 2, 2)).map((part, at) => [at + 1, part])),
    common: new Map(lines.map((line, at) => [at + 4, line])),
  };
}

describe('when sheets are forged with correct checksums', () => {
  it('rejects content that is not compressed', async () => {
    await expect(openKit(await sheetsAround(Uint8Array.of(0xff, 0xff)))).rejects.toMatchObject(NOT_A_SHEET);
  });

  it('rejects a decompression bomb', async () => {
    const bomb = new Uint8Array(deflateRawSync(new Uint8Array(MAX_UNPACKED_BYTES + 1)));
    await expect(openKit(await sheetsAround(bomb))).rejects.toMatchObject(NOT_A_SHEET);
  });

  it('accepts only a valid threshold, sheet count and sheet number', async () => {
    const samples = await fc.sample(fc.tuple(fc.nat(18), fc.nat(18), fc.nat(18)), { seed: 1, numRuns: 200 });
    const outcomes = samples.map((numbers) => {
      const [needed, count, sheet] = numbers;
      const head = Uint8Array.of(...encodeSetParameters(needed, count, 64), sheet, ...new Uint8Array(10));
      const isPossible = needed >= 2 && needed <= count && count <= 16 && sheet >= 1 && sheet <= count;
      const read = () => readKitLines(null, writeLine({ line: 1 }, head));
      if (isPossible) expect(read().wrongLine).toBe(2);
      else expect(read).toThrow(KitError);
      return isPossible;
    });
    expect(new Set(outcomes).size).toBe(2);
  });
});
