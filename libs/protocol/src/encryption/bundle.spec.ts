import { describe, expect, it } from '@jest/globals';
import { aeadOverhead, encodeBase64url, padmeLength, SecretBytes } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { encodeBundle, maxSecretBytes, parseBundle } from './bundle.js';
import { backupOf, federationOf } from '../backups/enrolment.fixture.js';
import { sealBackup } from '../backups/seal-backup.js';

const MIB = 1024 * 1024;

/** Length of the payload of one secret, with a label that takes as much room as any. */
function payloadOf(bytes: number): number {
  const secret = { label: '"'.repeat(80), kind: 'f'.repeat(32), bytes: SecretBytes.from(new Uint8Array(bytes)) };
  const keys = {
    planKey: SecretBytes.from(new Uint8Array(32)),
    executorPhrase: SecretBytes.from(new Uint8Array(1024)),
  };
  const bundle = encodeBundle({
    secrets: [secret],
    label: '語'.repeat(80),
    ...keys,
    createdAt: Number.MAX_SAFE_INTEGER,
  });
  return padmeLength(bundle.length + 1) + aeadOverhead;
}

describe("a backup's label", () => {
  const seed = { label: 'seed', kind: 'bip39', bytes: SecretBytes.from(Uint8Array.of(255)) };
  const encode = (label?: string, secrets = [seed]) =>
    encodeBundle({ secrets, label, planKey: SecretBytes.from(new Uint8Array(32)), executorPhrase: null, createdAt: 1 });

  it('is stored as a last entry, and is not returned as a secret', () => {
    const stored = JSON.parse(new TextDecoder().decode(encode('Savings'))) as { secrets: unknown[] };
    expect(Object.keys(stored)).toEqual(['version', 'secrets', 'planKey', 'executorPhrase', 'createdAt']);
    expect(stored.secrets[1]).toEqual({ label: 'Backup name', kind: 'wardkeep-label', bytes: 'U2F2aW5ncw' });
    expect(parseBundle(encode('Savings'))).toMatchObject({ label: 'Savings', secrets: [{ label: 'seed' }] });
  });

  it("is left out if it is the first secret's, or the bundle is full", () => {
    expect(encode('seed')).toEqual(encode());
    const full = Array.from({ length: 64 }, () => seed);
    expect(encode('Savings', full)).toEqual(encode(undefined, full));
  });

  it('is rejected if too long, and does not hide a secret of its kind that is no label', () => {
    expect(() => encode('a'.repeat(81))).toThrow('bundle.label is malformed');
    expect(parseBundle(encode(undefined, [seed, { ...seed, kind: 'wardkeep-label' }])).secrets).toHaveLength(2);
  });
});

describe('the maximum secret size', () => {
  it('fits into the payload that a federation allows', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 4096, max: 2 * MIB }), (most) => {
        expect(payloadOf(maxSecretBytes(most))).toBeLessThanOrEqual(most);
      }),
      { numRuns: 50 },
    );
    expect(payloadOf(maxSecretBytes(16 * MIB))).toBeLessThanOrEqual(16 * MIB);
  });

  it('is a tight bound: 11.8 MiB for a 16 MiB payload', () => {
    expect(maxSecretBytes(16 * MIB) / MIB).toBeCloseTo(11.81, 1);
    expect(payloadOf(maxSecretBytes(16 * MIB) + 4096)).toBeGreaterThan(16 * MIB);
    expect(maxSecretBytes(1024)).toBe(0);
  });

  it.each([0, 16 * MIB])(
    'is named in PAYLOAD_TOO_LARGE before any costly work starts, with %d more bytes',
    async (more) => {
      const federation = federationOf(3);
      const { payloadBytes } = federation.membership.policies;
      const secrets = [{ label: 'a', kind: 'file', bytes: SecretBytes.from(new Uint8Array(payloadBytes + more)) }];
      const rng = {
        bytes: (): never => {
          throw new Error('something was begun');
        },
      };
      await expect(sealBackup({ ...backupOf(federation), secrets }, rng)).rejects.toMatchObject({
        code: 'PAYLOAD_TOO_LARGE',
        message: expect.stringContaining(`a single secret may have ${String(maxSecretBytes(payloadBytes))}`),
      });
    },
  );
});

it('writes large secrets as the JSON that other readers expect, and reads them back', () => {
  const contents = [new Uint8Array(100_001).fill(250), Uint8Array.of(1), new Uint8Array(70_000).fill(3)];
  const label = 'é","bytes":"';
  const secrets = contents.map((bytes) => ({ label, kind: 'file', bytes: SecretBytes.from(bytes) }));
  const json = encodeBundle({
    secrets,
    planKey: SecretBytes.from(new Uint8Array(32)),
    executorPhrase: null,
    createdAt: 1,
  });
  const entries = contents.map((bytes) => ({ label, kind: 'file', bytes: encodeBase64url(bytes) }));
  const expected = { version: 1, secrets: entries, planKey: 'A'.repeat(43), executorPhrase: null, createdAt: 1 };
  expect(new TextDecoder().decode(json)).toBe(JSON.stringify(expected));
  expect(parseBundle(json).secrets.map(({ bytes }, at) => bytes.equals(secrets[at]!.bytes))).toEqual([
    true,
    true,
    true,
  ]);
});
