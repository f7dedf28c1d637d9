import { describe, expect, it } from '@jest/globals';
import { aeadOverhead, padmeLength, SecretBytes } from '@wardkeep/crypto/internal';
import fc from 'fast-check';
import { encodeBundle, maxSecretBytes } from './bundle.js';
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
  const bundle = encodeBundle({ secrets: [secret], ...keys, createdAt: Number.MAX_SAFE_INTEGER });
  return padmeLength(bundle.length + 1) + aeadOverhead;
}

describe('the maximum secret size', () => {
  it('fits into the payload that a federation allows', () => {
    fc.assert(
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
