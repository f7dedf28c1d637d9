import { describe, expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import { hasHoldLapsed, mayBeVoid, receiptsStanding } from './held-use.js';

const MINUTE = 60_000;

describe('when an enrolment holds a use', () => {
  it('keeps it for five minutes', () => {
    expect([5 * MINUTE - 1, 5 * MINUTE].map((now) => hasHoldLapsed(1000, 1000 + now))).toEqual([false, true]);
  });

  it('doubts its oldest receipt a minute sooner, for a signer whose clock is ahead', () => {
    const receipts = [{ issuedAt: 1000 }, { issuedAt: 2 * MINUTE }];
    expect([4 * MINUTE - 1, 4 * MINUTE].map((now) => mayBeVoid(receipts, 1000 + now))).toEqual([false, true]);
  });
});

describe('when the signers of a 3-of-5 commit are asked about their receipts', () => {
  // One letter for each signer: he holds the version, has dropped it, or is silent.
  it.each([
    ['hhhhh', 'standing'],
    ['hhhhd', 'standing'],
    ['hhhss', 'standing'],
    ['hhh', 'standing'],
    ['hhhdd', 'void'],
    ['hhhd', 'void'],
    ['hhd', 'void'],
    ['hhs', 'unknown'],
    ['hhssd', 'unknown'],
  ])('%s is %s', (responses, expected) => {
    const signers = responses.split('').map((_, at) => parseGuardianIndex(at + 1));
    const responding = signers.filter((index) => responses[index - 1] !== 's');
    const hasDropped = new Map(responding.map((index) => [index, responses[index - 1] === 'd']));
    expect(receiptsStanding(signers, hasDropped, FederationSize.defaults(5))).toBe(expected);
  });
});
