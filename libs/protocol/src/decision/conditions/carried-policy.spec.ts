import { describe, expect, it } from '@jest/globals';
import { approvalsForHeirs } from '../heirs/heirs-certificate.js';
import type { SealedConfig } from '../../membership/config.js';
import type { InheritancePolicy } from '../../statements/backups.js';
import type { KnownPolicy } from './applicable-policies.js';
import { DEFAULT_INHERITANCE } from '../../backups/build-policy.js';
import { findCarriedPolicy, fitToGuardians } from './carried-policy.js';
import { requireValidInheritancePolicy } from '../../backups/verify-policy.js';

const configOf = (guardians: number) =>
  ({
    guardians: Array.from({ length: guardians }, (_, at) => ({ index: at + 1 })),
    size: { guardians, approvalThreshold: (guardians + 1) / 2 },
    policies: {},
  }) as unknown as SealedConfig;

describe('when a policy is carried over to a new version', () => {
  const known = (number: number, paths: object, issuedAt = 0) => ({ body: { number, paths, issuedAt } }) as KnownPolicy;
  const both = { recovery: {}, inheritance: DEFAULT_INHERITANCE };

  it('is the newest one with the paths of the version, in any order of arrival', () => {
    const policies = [known(1, both, 9), known(2, both, 1), known(2, both, 2), known(3, { recovery: {} })];
    expect(findCarriedPolicy(policies, both)).toBe(policies[2]);
    expect(findCarriedPolicy(policies.toReversed(), both)).toBe(policies[2]);
    expect(findCarriedPolicy(policies, { inheritance: {} })).toBeNull();
  });
});

describe('when conditions for heirs are fitted to fewer guardians', () => {
  const policy = (voters: readonly number[], approvals?: number): InheritancePolicy => ({
    ...DEFAULT_INHERITANCE,
    ...(approvals === undefined ? {} : { approvals }),
    executors: [{ digest: 'sister' }, ...voters.map((index) => ({ digest: String(index), guardianIndex: index }))],
  });
  const termsOf = ({ approvals = 0, executors }: InheritancePolicy) => ({
    approvals,
    named: executors.map(({ digest, guardianIndex = null }) => ({ digest, guardianIndex })),
  });

  it.each([3, 5])('gives a valid policy with the same heirs and the same effect among %d', (guardians) => {
    const config = configOf(guardians);
    for (const voters of [[], [1], [7], [1, 7], [1, 2], [1, 2, 3, 7]])
      for (const approvals of [undefined, 2, 3, 4, 6]) {
        const signed = policy(voters, approvals);
        const fitted = fitToGuardians(signed, [signed], config);
        requireValidInheritancePolicy(fitted, config, { issuedAt: 0, unlock: 'quorum' });
        expect(approvalsForHeirs(termsOf(fitted), config)).toEqual(approvalsForHeirs(termsOf(signed), config));
        expect(fitted.executors.map(({ digest }) => digest)).toEqual(signed.executors.map(({ digest }) => digest));
      }
  });

  it('lowers nothing that the owner asks for the first time', () => {
    const config = configOf(3);
    for (const asked of [policy([1], 5), policy([1, 2], 4), policy([7])])
      expect(fitToGuardians(asked, [policy([1], 4)], config)).toEqual(asked);
  });
});

it('lowers the approvals if any one of the standing policies asked for as many', () => {
  const [few, many] = [2, 5].map((approvals) => ({ ...DEFAULT_INHERITANCE, approvals }));
  expect(fitToGuardians(many!, [few!, many!], configOf(3)).approvals).toBe(3);
});
