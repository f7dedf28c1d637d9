// @tier ci
import { describe, expect, it } from '@jest/globals';
import { SecretBytes, systemRng } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { RootKey } from './root-key.js';
import { readSecret, sizeOf, unwrapKey, WrappedKey, wrapKey } from './wrapped-key.js';

const PASSPHRASE = 'nine herons over the old mill';
const rootOf = (byte: number): RootKey => new RootKey(SecretBytes.from(new Uint8Array(32).fill(byte)));
const opened = async (key: WrappedKey, secrets: readonly string[]): Promise<Uint8Array | null> =>
  (
    await unwrapKey(
      key,
      secrets.map((text) => readSecret(key.kind, text)),
    )
  )?.reveal() ?? null;
const split = (needed: number, count: number, byte = 9) =>
  wrapKey(rootOf(byte), { kind: 'unseal-keys', needed, count }, systemRng);

describe('when a root key is split among operators', () => {
  const sizes = fc
    .integer({ min: 2, max: 8 })
    .chain((count) => fc.tuple(fc.integer({ min: 2, max: count }), fc.constant(count), fc.nat()));

  it('unwraps with a threshold of keys in any order and among wrong ones, but not with fewer', async () => {
    const foreignKeys = (await split(2, 8)).unsealKeys;
    await fc.assert(
      fc.property(sizes, async ([needed, count, turn]) => {
        const { wrapped, unsealKeys } = await split(needed, count);
        expect(sizeOf(wrapped)).toEqual({ needed, count });
        const turned = unsealKeys.map((_, at) => unsealKeys[(at + turn) % count]!).reverse();
        const [first = ''] = turned;
        expect(await opened(wrapped, [...foreignKeys, ...turned.slice(0, needed)])).toEqual(new Uint8Array(32).fill(9));
        expect(await opened(wrapped, [...foreignKeys, first, ...turned.slice(0, needed - 1)])).toBeNull();
      }),
      { numRuns: 25 },
    );
  });

  it('does not unwrap when its digests were altered', async () => {
    const { wrapped, unsealKeys } = await split(2, 3);
    const changed = { ...wrapped, digests: 'digests' in wrapped ? wrapped.digests.toReversed() : [] } as WrappedKey;
    expect(await opened(changed, unsealKeys)).toBeNull();
  });

  it.each(['Key 1: ', 'Key 2, shown only now: ', 'Clave 1:', '1. ', '۱. '])('ignores the label %j', async (label) => {
    const { wrapped, unsealKeys } = await split(2, 2);
    expect(
      await opened(
        wrapped,
        unsealKeys.map((key) => label + key),
      ),
    ).toEqual(new Uint8Array(32).fill(9));
  });

  it('ignores case and separators in a key, and throws UNSEAL_KEY_MALFORMED for a typo', async () => {
    const [key = ''] = (await split(2, 2)).unsealKeys;
    const written = key.toUpperCase().replace(/(.{5})/g, '$1-\n');
    expect(readSecret('unseal-keys', written).equals(readSecret('unseal-keys', key))).toBe(true);
    for (const wrong of ['', PASSPHRASE, key.slice(0, -1), key.replace(/.$/, (last) => (last === 'q' ? 'p' : 'q'))]) {
      expect(() => readSecret('unseal-keys', wrong)).toThrow(expect.objectContaining({ code: 'UNSEAL_KEY_MALFORMED' }));
    }
  });
});

describe('when a root key is wrapped with a passphrase', () => {
  it('unwraps only with that passphrase', async () => {
    const { wrapped, unsealKeys } = await wrapKey(rootOf(9), { kind: 'passphrase', passphrase: PASSPHRASE }, systemRng);
    expect(unsealKeys).toEqual([]);
    expect(await opened(wrapped, [` ${PASSPHRASE}\n`])).toEqual(new Uint8Array(32).fill(9));
    expect(await opened(wrapped, ['nine herons over the new mill'])).toBeNull();
    for (const nothing of [[], ['']]) expect(await opened(wrapped, nothing)).toBeNull();
  });
});

/** Test vectors from released versions, which must always unwrap. */
const FROZEN = [
  {
    secrets: [PASSPHRASE],
    key: {
      kind: 'passphrase',
      root: 'l-XUp1yfdiPIkpMn4JsyC0Y7-FAIoYy0BSAGJqbGJEI',
      salt: '5MQh8OG11ww2hLhAkOBc_A',
      memoryKib: 65536,
      passes: 3,
      parallelism: 4,
      wrapped: '8vUSI0xc9-Yzqs7sKH0vw9PiaW43F-9g1qUJd1WY2-nti5N1oLZ37VMcjeMJPBljuBwhPf1so3hcSLlFkaVg2_zOOMCoAiq2',
    },
  },
  {
    secrets: [
      'wu16js9qvjr0gzfv00h6e8mrg52f5temmw4tejzedlhat4hrtgcqx6hwy54r9m',
      'wu1fsjgf8f9hm4ddhrltcvjuu8ndpk8ynjmzpqlu8eqx3x0zq852czzv5cqg6d',
    ],
    key: {
      kind: 'unseal-keys',
      root: 'l-XUp1yfdiPIkpMn4JsyC0Y7-FAIoYy0BSAGJqbGJEI',
      needed: 2,
      digests: [
        'gMNFkRErTXLL5DYIdO1Ta27csUISbcxieT2L5-fi7LA',
        'I7Q49nmbejwLUmlG32vHrxHiJxYmS_NAKXIOcPo8D7E',
        'v4g0OLr_o6CF8vZ_4XzFAOKQSoC8WqF3PNWfbGQS7VA',
      ],
      wrapped: 'P3boLQZZ7smeR-kmRuYtcC7W6-QFpOM-UZlLankmqiVq1bF2pBC-HR1EAZ1BVCaZT-f-r_ms0W7Cm_XiDLwtfvtl41CSGpak',
    },
  },
];

describe('when a root key was wrapped in the released format', () => {
  it.each(FROZEN)('still unwraps the frozen test vector ($key.kind)', async ({ key, secrets }) => {
    expect(await opened(WrappedKey.parse(key), secrets)).toEqual(new Uint8Array(32).fill(9));
  });
});
