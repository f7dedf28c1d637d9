// @tier ci
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { describe, expect, it, jest } from '@jest/globals';
import { ed25519 } from '@noble/curves/ed25519.js';
import * as node from '@wardkeep/crypto/internal';
import { ROOT } from '#scripts/processes.mjs';
import { ACCEPTED, REJECTED } from '../vectors/ed25519-edge-cases.js';
import type { Json } from './embedded-client.js';
import { NATIVE_PRIMITIVES as NATIVE } from './native-primitives.js';

/** The query gives this file an instance of its own. */
const portable: typeof node = await import(join(ROOT, 'libs/crypto/dist/portable/bundle.js?primitives'));
const draw = jest.fn((length: number) => randomBytes(length));
portable.setCryptoHost({ randomBytes: draw, setTimeout, clearTimeout, argon2id: node.argon2id });
await Promise.all([node.cryptoReady(), portable.cryptoReady()]);

const NAMES = Object.keys(NATIVE) as (keyof typeof NATIVE)[];
const RANDOM = new Uint8Array(randomBytes(400));
/** A view into a larger buffer. */
const input = (length: number) => RANDOM.subarray(7, 7 + length);
const refusalOf = (name: string) =>
  expect.objectContaining({ code: 'HOST_INVALID', message: expect.stringContaining(name) });
const wrapAll = (wrap: (primitive: Json, name: string) => Json) =>
  Object.fromEntries(NAMES.map((name) => [name, wrap(NATIVE[name], name)]));

/** Reaches every primitive. */
async function outputsOf(build: typeof node): Promise<string[]> {
  const [seed, text] = [input(32), input(300)];
  const signer = build.signingKeyPairFromSeed(seed);
  const scalar = build.scalarFromWide(input(64));
  const points = [build.multiplyBase(scalar), build.commitScalar(scalar, scalar)];
  const outputs = [
    ...[0, 64, 200].map((length) => build.hmacSha256(input(length), text)),
    ...[1, 64, 200].map((length) => build.hkdfSha512(seed, input(length), text, length)),
    ...[1, 2, 255].map((index) => build.commitmentAt([...points, ...points], index)),
    build.evaluateWhole(scalar, text),
    signer.sign(text),
    Uint8Array.of(Number(build.verifyEd25519(signer.publicKey, text, signer.sign(text)))),
  ];
  for (const pair of [build.sealingKeyPairFromSeed(seed), build.kemKeyPairFromSeed(seed)]) {
    const sealed = await build.hpkeSeal(pair.publicKey, seed, seed, text, input(64));
    outputs.push(sealed, await build.hpkeOpen(pair, seed, seed, sealed));
  }
  return outputs.map(node.encodeHex);
}
const wanted = await outputsOf(node);

describe("a host's primitives", () => {
  it.each(NAMES)('give the results of Node.js if there is only %s, which is used', async (name) => {
    const primitive = jest.fn(NATIVE[name] as Json);
    portable.setHostPrimitives({ [name]: primitive });
    primitive.mockClear();
    expect(await outputsOf(portable)).toEqual(wanted);
    expect(primitive).toHaveBeenCalled();
  });

  it('may read whole buffers, overwrite their inputs and reuse one buffer for results', async () => {
    const shared = new Uint8Array(2000);
    portable.setHostPrimitives(
      wrapAll((primitive) => (...inputs: Uint8Array[]) => {
        const output = primitive(...inputs.map(({ buffer }) => new Uint8Array(buffer)));
        for (const each of inputs) each.fill(1);
        if (typeof output === 'boolean') return output;
        shared.set(output);
        return shared.subarray(0, output.length);
      }),
    );
    expect(await outputsOf(portable)).toEqual(wanted);
  });

  it('have their inputs and results wiped', async () => {
    const seen: Json[] = [];
    portable.setHostPrimitives(
      wrapAll((primitive) => (...inputs: Uint8Array[]) => {
        seen.push(...inputs, primitive(...inputs));
        return seen.at(-1);
      }),
    );
    await outputsOf(portable);
    expect(new Set(seen.filter((each) => each instanceof Uint8Array).map((each) => each.some(Boolean)))).toEqual(
      new Set([false]),
    );
  });

  it('get no input that is longer than their test had', () => {
    const long = randomBytes(300_000);
    portable.setHostPrimitives({ sha256: (message) => NATIVE.sha256(message.subarray(0, 200_000)) });
    expect(portable.sha256(long)).toEqual(node.sha256(long));
    expect(portable.hmacSha256(input(32), long)).toEqual(node.hmacSha256(input(32), long));
  });

  it("change no verdict on Ed25519's edge cases, although libsodium rejects a small-order R", () => {
    portable.setHostPrimitives(NATIVE);
    const verdicts = (cases: typeof ACCEPTED, verify: typeof node.verifyEd25519) =>
      new Set(
        Object.values(cases)
          .flat()
          .map(({ publicKey, message, signature }) => verify(publicKey, message, signature)),
      );
    expect(verdicts(ACCEPTED, NATIVE.ed25519Verify)).toContain(false);
    expect(verdicts(ACCEPTED, portable.verifyEd25519)).toEqual(new Set([true]));
    expect(verdicts(REJECTED, portable.verifyEd25519)).toEqual(new Set([false]));
  });

  it('reject commitments that cancel out halfway, like Node.js', () => {
    portable.setHostPrimitives(NATIVE);
    const one = node.scalarFromNumber(1);
    const points = [one, one, node.subtractScalars(node.scalarFromNumber(0), one)].map(node.multiplyBase);
    for (const { commitmentAt } of [node, portable])
      expect(() => commitmentAt(points, 1)).toThrow(expect.objectContaining({ code: 'POINT_IDENTITY' }));
  });
});

describe('a faulty primitive', () => {
  it.each(NAMES)('is refused if %s has a wrong last bit, or accepts everything', (name) => {
    const faulty = (...inputs: Uint8Array[]) => {
      const output = (NATIVE[name] as Json)(...inputs);
      return typeof output === 'boolean' || output.fill(output.at(-1) ^ 1, output.length - 1);
    };
    expect(() => portable.setHostPrimitives({ ...NATIVE, [name]: faulty })).toThrow(refusalOf(name));
  });

  it.each<[string, string, (...inputs: Json[]) => unknown]>([
    ['sha256', 'reads text', (message) => NATIVE.sha256(node.utf8(Buffer.from(message).toString()))],
    ['sha512', 'stops at 64 KiB', (message) => NATIVE.sha512(message.subarray(0, 65_536))],
    ['sha512', 'returns an ArrayBuffer', (message) => new Uint8Array(NATIVE.sha512(message)).buffer],
    ['sha384', 'is unknown', NATIVE.sha512],
    ['ed25519Sign', 'throws', (seed, message) => NATIVE.ed25519Sign(message, seed)],
    [
      'ed25519Verify',
      'is asynchronous',
      async (key, message, signature) => NATIVE.ed25519Verify(key, message, signature),
    ],
    [
      'ed25519Verify',
      'uses the cofactor',
      (key, message, signature) => ed25519.verify(signature, message, key, { zip215: false }),
    ],
    [
      'ristrettoIsPoint',
      'ignores the highest bit',
      (bytes) => NATIVE.ristrettoIsPoint(bytes.fill(bytes[31] & 0x7f, 31)),
    ],
    ['mlKemEncapsulate', 'draws its own randomness', (key) => NATIVE.mlKemEncapsulate(key, randomBytes(32))],
  ])('is refused with all others if %s %s', (name, _, faulty) => {
    portable.setHostPrimitives({});
    expect(() => portable.setHostPrimitives({ ...NATIVE, [name]: faulty })).toThrow(refusalOf(name));
    expect(NAMES.filter(portable.isHosted)).toEqual([]);
  });
});

it('blinds a secret multiple of the base point with randomness from a host without primitives', () => {
  portable.setHostPrimitives({});
  draw.mockClear();
  portable.signingKeyPairFromSeed(input(32));
  expect(draw.mock.calls).toEqual([[16]]);
});
