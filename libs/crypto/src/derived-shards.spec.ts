import { beforeAll, describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { encodeHex, utf8 } from './bytes.js';
import { deriveShards } from './derived-shards.js';
import { hkdfSha512 } from './hash.js';
import { cryptoReady } from './ready.js';
import { combineShards } from './shards.js';
import { coded } from './testing/coded.js';

/** A bitwise reference implementation of the definition in docs/protocol/reshare.md. */
function referenceShard(secret: Uint8Array, index: number, threshold: number, info: string): number[] {
  const okm = hkdfSha512(secret, new Uint8Array(), utf8(info), (threshold - 1) * secret.length);
  const times = (a: number, b: number): number => {
    let product = 0;
    for (let bit = 7; bit >= 0; bit--) {
      product = (product << 1) ^ ((product & 0x80) === 0 ? 0 : 0x11b);
      if (((b >> bit) & 1) === 1) product ^= a;
    }
    return product;
  };
  const bytes = [...secret].map((byte, b) => {
    let [sum, power] = [byte, 1];
    for (let p = 1; p < threshold; p++) {
      power = times(power, index);
      sum ^= times(okm[(p - 1) * secret.length + b]!, power);
    }
    return sum;
  });
  return [...bytes, index];
}

const sizes = fc
  .uniqueArray(fc.integer({ min: 1, max: 255 }), { minLength: 2, maxLength: 15 })
  .chain((indexes) => fc.tuple(fc.constant(indexes), fc.integer({ min: 2, max: indexes.length })));

describe('when shards are derived from a secret', () => {
  beforeAll(cryptoReady);

  it('any t shards reconstruct it, t − 1 do not, and all match a reference implementation', async () => {
    const secrets = fc.uint8Array({ minLength: 16, maxLength: 80 });
    await fc.assert(
      fc.property(secrets, sizes, async (secret, [indexes, threshold]) => {
        const shards = deriveShards(secret, indexes, threshold, 'spec');
        for (const [index, shard] of shards)
          expect([...shard]).toEqual(referenceShard(secret, index, threshold, 'spec'));
        const chosen = [...shards.values()].toReversed().slice(0, threshold);
        expect(await combineShards(chosen)).toEqual(new Uint8Array(secret));
        if (threshold > 2) expect(await combineShards(chosen.slice(1))).not.toEqual(new Uint8Array(secret));
      }),
      { numRuns: 50 },
    );
  });

  it('matches the frozen vector, and derives different shards for a different info string', () => {
    const [shard, other] = ['a', 'b'].map((info) =>
      deriveShards(utf8('sixteen bytes ok'), [1, 2, 200], 3, info).get(200)!,
    );
    expect(encodeHex(shard!)).toBe('b5709cc39efe31ee3b575ca28aced388c8');
    expect(other).not.toEqual(shard);
  });

  it.each([
    ['INDEX_INVALID', [0, 1], 2, 16],
    ['INDEX_INVALID', [1, 1], 2, 16],
    ['SHARDS_INVALID', [1, 2], 1, 16],
    ['SHARDS_INVALID', [1, 2], 3, 16],
    ['SHARDS_INVALID', [1, 2], 2, 0],
    ['PARAMETER_INVALID', [1, 2], 2, 20_000],
  ] as const)('throws %s for indexes %j, %d needed and %d bytes', (code, indexes, threshold, length) => {
    expect(() => deriveShards(new Uint8Array(length), indexes, threshold, '')).toThrow(coded(code));
  });
});
