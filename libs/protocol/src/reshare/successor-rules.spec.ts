import { describe, expect, it } from '@jest/globals';
import { FederationSize, successorSize } from '../membership/federation-size.js';
import type { Membership } from '../membership/membership.js';
import { indexNewcomers, successorDecision, successorEpochs } from './successor-rules.js';

const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, at) => from + at);
const POLICIES = { openEnrolment: false, recoveryDelaySeconds: 60, inheritanceWaitingSeconds: 60, payloadBytes: 1024 };
const configOf = (indexes: number[], policies: object = {}) => ({
  epoch: 3,
  name: 'Lighthouse',
  policies: { ...POLICIES, ...policies },
  guardians: indexes.map((index) => ({ index })),
});
const membershipOf = (...configs: ReturnType<typeof configOf>[]) =>
  ({
    chain: configs.map((config) => ({ config })),
    current: configs.at(-1),
    name: 'Lighthouse',
    signedPolicies: POLICIES,
  }) as unknown as Membership;

describe('successorEpochs', () => {
  const signed = (epoch: number, ...agreeing: number[]) => ({
    proposal: { successor: { epoch } },
    standing: { agreeing },
  });

  it.each([
    ['no proposal', [], 2, 65],
    ['two proposals of one number', [signed(2, 2), signed(2, 3)], 3, 65],
    ['high numbers that only their proposer signed', [signed(65, 3), signed(2 ** 53 - 1, 3)], 2, 65],
    ['a number out of range that two guardians signed', [signed(66, 2, 3)], 2, 65],
    ['the highest number, which a second guardian signed', [signed(65, 2, 3), signed(66, 3)], 67, 83],
    ['a number that this guardian signed', [signed(9, 1), signed(4, 3)], 10, 65],
    ['200 unanswered proposals', range(2, 201).map((epoch) => signed(epoch, 3)), 202, 218],
  ])('finds a free number in range after %s', (_, proposed, next, highest) => {
    expect(successorEpochs(1, proposed, 1)).toEqual({ next, highest });
    expect(successorEpochs(1, proposed.toReversed(), 1)).toEqual({ next, highest });
  });
});

describe('indexNewcomers', () => {
  it("skips former guardians' indexes, and goes on after index 255 was taken", () => {
    const membership = membershipOf(configOf([1, 2, 3]), configOf([1, 5, 255]));
    expect(indexNewcomers([{}, {}], membership)).toEqual([{ index: 4 }, { index: 6 }]);
  });

  it('throws PROPOSAL_INVALID when no index is left', () => {
    const membership = membershipOf(configOf(range(1, 254)));
    expect(indexNewcomers([{}], membership)).toEqual([{ index: 255 }]);
    expect(() => indexNewcomers([{}, {}], membership)).toThrow(expect.objectContaining({ code: 'PROPOSAL_INVALID' }));
  });
});

describe('successorDecision', () => {
  const real = membershipOf(configOf([1, 2, 3]), configOf([1, 2, 4]));
  const decide = (successor: object, membership = real) =>
    successorDecision(successor as never, membership, { next: 3, highest: 66 });

  it('allows new guardians under unused indexes, up to the highest epoch', () => {
    expect(decide({ ...configOf([1, 5, 6]), epoch: 66 }).allowed).toBe(true);
    expect(decide(configOf([1, 2, 3]), membershipOf(configOf([1, 2, 255]))).allowed).toBe(true);
  });

  it('allows a trial to go on or to end', () => {
    const trial = configOf([1, 2, 3], { trial: true });
    expect(decide(trial, membershipOf(trial)).allowed).toBe(true);
    expect(decide(configOf([1, 2, 3]), membershipOf(trial)).allowed).toBe(true);
  });

  it.each([
    ['sets trial', configOf([1, 2, 4], { trial: true })],
    ['shortens a delay', configOf([1, 2, 4], { recoveryDelaySeconds: 0 })],
    ['renames the federation', { ...configOf([1, 2, 4]), name: 'Other' }],
    ['has an epoch out of range', { ...configOf([1, 2, 4]), epoch: 67 }],
    ['reuses an index', configOf([1, 2, 3, 4])],
    ['skips an index', configOf([1, 2, 6])],
    ['takes index 255', configOf([1, 2, 5, 255])],
  ])('gives PROPOSAL_INVALID if the successor %s', (_, successor) => {
    expect(decide(successor)).toMatchObject({ allowed: false, code: 'PROPOSAL_INVALID' });
  });
});

describe('successorSize', () => {
  it.each([
    [5, 4, 5, 5, {}, '4-of-5, 5 to approve'],
    [5, 4, 4, 7, {}, '5-of-7'],
    [5, 3, 3, 3, {}, '2-of-3'],
    [5, 4, 5, 4, {}, '3-of-4'],
    [5, 4, 4, 5, { recoverThreshold: 3 }, '3-of-5'],
    [5, 3, 4, 5, { recoverThreshold: 3 }, '3-of-5, 4 to approve'],
    [5, 3, 4, 5, { recoverThreshold: 5 }, '5-of-5'],
    [5, 4, 4, 5, { approvalThreshold: 3 }, '3-of-5'],
  ])('carries n = %i, t = %i, q = %i over to %i guardians, given %j', (n, t, q, guardians, chosen, expected) => {
    expect(successorSize(FederationSize.of(n, t, q), guardians, chosen).toString()).toBe(expected);
  });

  it('lowers no threshold unless the federation shrinks', () => {
    const sizes = range(3, 8).flatMap((n) =>
      range(Math.floor(n / 2) + 1, n).flatMap((t) => range(t, n).map((q) => FederationSize.of(n, t, q))),
    );
    for (const before of sizes)
      for (const after of range(before.guardians, 9).map((n) => successorSize(before, n))) {
        expect(after.recoverThreshold).toBeGreaterThanOrEqual(before.recoverThreshold);
        expect(after.approvalThreshold).toBeGreaterThanOrEqual(before.approvalThreshold);
      }
  });
});
