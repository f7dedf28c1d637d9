import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { EPOCHS, guardianStatement, SECOND } from '../../membership/members.fixture.js';
import { findTerms, verifyTermsVote } from '../../membership/terms.js';
import type { RecoveryPolicy } from '../../statements/backups.js';
import type { KnownPolicy } from './applicable-policies.js';
import { policyInForce } from './policy-in-force.js';

const DAY = 86_400_000;

describe.each(EPOCHS)('the recovery policy in force in epoch $epoch', ({ membership, config }) => {
  const q = config.size.approvalThreshold;
  const n = config.size.guardians;
  const known = (number: number, day: number, recovery: RecoveryPolicy): KnownPolicy => ({
    body: { number, paths: { recovery } } as never,
    receivedAt: day * DAY,
  });
  const inForce = (policies: readonly KnownPolicy[], openedOnDay: number) =>
    policyInForce(policies, membership, openedOnDay * DAY);

  it("defaults to the federation's delay, and clamps approvals between q and n", () => {
    expect(inForce([], 0)).toEqual({ delaySeconds: 7 * 86_400, approvals: 0, heirs: true });
    expect(inForce([known(1, 0, {})], 1)).toMatchObject({ delaySeconds: 7 * 86_400 });
    const needed = (approvals?: number) =>
      config.size.effectiveApprovals(inForce([known(1, 0, approvals === undefined ? {} : { approvals })], 1).approvals);
    expect(needed()).toBe(q);
    expect(needed(1)).toBe(q);
    expect(needed(50)).toBe(n);
  });
  it('lets the owner choose a shorter delay than the federation', () => {
    expect(inForce([known(1, 0, { delaySeconds: 2 })], 1).delaySeconds).toBe(2);
  });
  it('follows the later signature of one number, whichever policy arrives last', () => {
    const signed = (issuedAt: number, policy: KnownPolicy) => ({ ...policy, body: { ...policy.body, issuedAt } });
    const policies = [signed(2, known(2, 5, { delaySeconds: 20 })), signed(1, known(2, 9, { delaySeconds: 10 }))];
    expect(inForce(policies, 100).delaySeconds).toBe(20);
  });
  it('keeps the conditions of a policy that may be a thief’s, although one of its number was signed later', () => {
    const [strict, loose] = [known(2, 5, { delaySeconds: 20 }), known(2, 9, { delaySeconds: 10 })];
    const doubtful = { ...strict, body: { ...strict.body, issuedAt: 1 }, replacesEarlier: false };
    const later = { ...loose, body: { ...loose.body, issuedAt: 2 } };
    expect(inForce([doubtful, later], 100).delaySeconds).toBe(20);
  });
  it('follows the later arrival of two policies with one number and one time of signing', () => {
    const policies = [known(2, 5, { delaySeconds: 20 }), known(2, 9, { delaySeconds: 10 })].map((policy) => ({
      ...policy,
      body: { ...policy.body, issuedAt: 1 },
    }));
    expect([policies, policies.toReversed()].map((each) => inForce(each, 100).delaySeconds)).toEqual([10, 10]);
  });
  it('applies a stricter policy at once, even to an open claim', () => {
    const policies = [known(1, 0, { delaySeconds: 10 }), known(2, 5, { delaySeconds: 20, approvals: 4 })];
    expect(inForce(policies, 6)).toMatchObject({ delaySeconds: 20, approvals: 4 });
    expect(inForce(policies, 4)).toMatchObject({ delaySeconds: 20, approvals: 4 });
  });
  it('applies a looser policy after 7 days, and only to claims opened after that', () => {
    const policies = [
      known(1, 0, { delaySeconds: 20, approvals: 4 }),
      known(2, 10, { delaySeconds: 10, approvals: 4 }),
    ];
    expect(inForce(policies, 9).delaySeconds).toBe(20);
    expect(inForce(policies, 16.9).delaySeconds).toBe(20);
    expect(inForce(policies, 17).delaySeconds).toBe(10);
  });
  it("applies a mixed change's stricter field at once, and its looser field after 7 days", () => {
    const policies = [known(1, 0, { delaySeconds: 20 }), known(2, 10, { delaySeconds: 10, approvals: 5 })];
    expect(inForce(policies, 12)).toMatchObject({ delaySeconds: 20, approvals: 5 });
    expect(inForce(policies, 18)).toMatchObject({ delaySeconds: 10, approvals: 5 });
  });
  it('is not loosened faster by many small steps', () => {
    const policies = [
      known(1, 0, { delaySeconds: 30 }),
      known(2, 1, { delaySeconds: 20 }),
      known(3, 2, { delaySeconds: 10 }),
    ];
    expect(inForce(policies, 7.5).delaySeconds).toBe(30);
    expect(inForce(policies, 8).delaySeconds).toBe(20);
    expect(inForce(policies, 9).delaySeconds).toBe(10);
  });
  it('orders policies by number, not by arrival', () => {
    const policies = [known(2, 1, { delaySeconds: 30 }), known(1, 3, { delaySeconds: 10 })];
    expect(inForce(policies, 20).delaySeconds).toBe(30);
  });
  it('allows heirs only 7 days after the change, but excludes them at once', () => {
    expect(inForce([known(1, 0, { heirs: false }), known(2, 10, {})], 16.9).heirs).toBe(false);
    expect(inForce([known(1, 0, { heirs: false }), known(2, 10, {})], 17).heirs).toBe(true);
    expect(inForce([known(1, 0, {}), known(2, 10, { heirs: false })], 9).heirs).toBe(false);
  });
  it('is the strictest of the policies not yet superseded when the claim opened', async () => {
    const one = fc.record({ day: fc.integer({ min: 0, max: 20 }), delay: fc.integer({ min: 1, max: 5 }) });
    await fc.assert(
      fc.property(fc.array(one, { maxLength: 12 }), fc.integer({ min: 0, max: 25 }), (changes, opened) => {
        const policies = changes.map(({ day, delay }, at) => known(at + 1, day, { delaySeconds: delay }));
        const counted = changes.filter(
          ({ delay }, at) =>
            !changes.slice(at + 1).some((later) => later.day + (later.delay < delay ? 7 : 0) <= opened),
        );
        const strictest = changes.length === 0 ? 7 * 86_400 : Math.max(...counted.map(({ delay }) => delay));
        expect(inForce(policies, opened).delaySeconds).toBe(strictest);
      }),
    );
  });
  it('is computed in linear time for thousands of old policies', () => {
    let reads = 0;
    const policies = Array.from({ length: 5000 }, (_, at) => {
      const policy = known(at + 1, at / 1000, { delaySeconds: 5000 - at });
      return Object.defineProperty({ ...policy }, 'receivedAt', {
        get: () => {
          reads += 1;
          return policy.receivedAt;
        },
        enumerable: true,
      });
    });
    expect(inForce(policies, 30).delaySeconds).toBe(1);
    expect(reads).toBeLessThanOrEqual(4 * policies.length);
  });
});

describe('when guardians have changed the terms of the federation', () => {
  it.each([
    [9, 9],
    [7, 7],
    [6, 7],
    [0, 7],
  ])('takes terms of %i days as a default of %i days', (signed, enforced) => {
    const { config, membership, indexes } = SECOND;
    const policies = { ...config.policies, recoveryDelaySeconds: signed * 86_400 };
    const fields = { configId: config.id, number: 1, name: config.name, policies };
    const votes = indexes.map((index) =>
      verifyTermsVote(guardianStatement(config, index, 'federation-terms', fields), membership),
    );
    const changed = membership.with({ terms: findTerms(votes, membership) });
    expect(policyInForce([], changed, 0).delaySeconds).toBe(enforced * 86_400);
  });
});
