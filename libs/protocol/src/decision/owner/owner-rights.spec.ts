import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { FederationSize, parseGuardianIndex } from '../../membership/federation-size.js';
import type { SigningKeyText } from '../../statements/fields.js';
import { firstVersionDecision, ownerDecision, keyToOverride } from './owner-rights.js';

describe('when an owner key acts for a backup', () => {
  it.each<[string, string, string, number | null, number]>([
    ['allowed', 'a', 'a', null, 10],
    ['allowed', 'a', 'a', 11, 10],
    ['OWNER_KEY_OVERRIDDEN', 'a', 'a', 10, 10],
    ['OWNER_KEY_REPLACED', 'a', 'b', null, 10],
    ['OWNER_KEY_REPLACED', 'a', 'b', 5, 10],
  ])(
    'is %s for key %s with key %s in force, overridden at %p, at time %p',
    (expected, ownerKey, inForce, overriddenAt, now) => {
      const verdict = ownerDecision({ ownerKey, ownerKeyInForce: inForce, overriddenAt }, now);
      expect(verdict.allowed ? 'allowed' : verdict.code).toBe(expected);
    },
  );

  it('stays rejected from the moment an override takes effect', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat(), fc.nat(), (overriddenAt, at, later) => {
        const allowedAt = (now: number) =>
          ownerDecision({ ownerKey: 'a', ownerKeyInForce: 'a', overriddenAt }, now).allowed;
        if (!allowedAt(at)) expect(allowedAt(at + later)).toBe(false);
        expect(allowedAt(at)).toBe(at < overriddenAt);
      }),
    );
  });
});

describe('when a node receives its first version of a backup', () => {
  const size = FederationSize.of(5, 3, 4);
  const codeOf = (ownerKey: string, holders: readonly number[]) => {
    const header = { ownerKey: ownerKey as SigningKeyText, origin: { ownerKey: 'a' as SigningKeyText, nonce: 'n' } };
    const verdict = firstVersionDecision(header, holders.map(parseGuardianIndex), size);
    return verdict.allowed ? 'allowed' : verdict.code;
  };

  it("allows the original owner key, with or without other guardians' receipts", () => {
    expect([codeOf('a', []), codeOf('a', [2])]).toEqual(['allowed', 'allowed']);
  });

  it('gives OWNER_NOT_SHOWN for a later owner key without receipts from q distinct guardians', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 5 })), (holders) => {
        expect(codeOf('b', holders)).toBe(new Set(holders).size >= 4 ? 'allowed' : 'OWNER_NOT_SHOWN');
      }),
    );
  });
});

it('overrides another key only if the key in force has not vetoed', () => {
  expect([[], ['b', 'a'], ['b']].map((vetoedBy) => keyToOverride('a', vetoedBy))).toEqual(['a', 'a', 'b']);
});
