import { describe, expect, it } from '@jest/globals';
import type { SigningKey } from '@wardkeep/crypto/internal';
import { FIRST, generationKey, memberOf, successorMembers } from '../membership/members.fixture.js';
import { agreementStatus, type ReshareAgreement } from './agreement.js';
import { agreementTo, proposalTo } from './proposal.fixture.js';

const { config, membership, indexes } = FIRST;
const seats = successorMembers(FIRST);
const [first, ...others] = indexes as [number, ...number[]];
const keyOf = (index: number): SigningKey => generationKey(config, index);
const proposal = proposalTo(FIRST, seats);
const agreement = (index: number, keys: readonly SigningKey[], reshareId?: string): ReshareAgreement =>
  agreementTo(proposal, FIRST, index, keys, reshareId);

/** What a guardian signs: by its key of this epoch, and by that of the next if it stays. */
const own = (index: number): ReshareAgreement =>
  agreement(index, [keyOf(index), ...(seats.has(index) ? [seats.get(index)!.key] : [])]);
const newcomers = [...seats].flatMap(([index, { key }]) => (indexes.includes(index) ? [] : [key]));
const standing = (...agreements: ReshareAgreement[]) => agreementStatus(proposal, agreements, membership);

describe('when guardians agree to a reshare', () => {
  const staying = others.filter((index) => seats.has(index));

  it('starts with only the proposer agreeing', () => {
    expect(standing()).toEqual({ agreeing: [first], joining: [], agreed: null });
  });

  it("is agreed once q old and all new guardians have signed, with newcomers' signatures relayed", () => {
    const all = [first, ...staying].map(own);
    const { agreed, joining } = standing(...all);
    expect([agreed, joining]).toEqual([null, [first, ...staying]]);
    const whole = standing(...all, agreement(first, newcomers));
    expect(whole.agreed?.id).toBe(proposal.successor.id);
    expect(whole.joining).toEqual([...seats.keys()]);
  });

  it('is not agreed with q − 1 old guardians, even if all new ones have signed', () => {
    const strangers = new Map([...seats.values()].map((member, at) => [100 + at, member]));
    const replacing = proposalTo(FIRST, strangers);
    const keys = [...strangers.values()].map(({ key }) => key);
    const next = agreementTo(replacing, FIRST, first, keys);
    const some = others
      .slice(0, membership.size.approvalThreshold - 1)
      .map((index) => agreementTo(replacing, FIRST, index, [keyOf(index)]));
    expect(agreementStatus(replacing, [next, ...some.slice(1)], membership).agreed).toBeNull();
    expect(agreementStatus(replacing, [next, ...some], membership).agreed).not.toBeNull();
  });

  it('is not agreed if the proposer holds the new key of a guardian that stays', () => {
    const [victim, ...honest] = staying as [number, ...number[]];
    const takeOver = agreement(first, [seats.get(victim)!.key, ...newcomers]);
    const { agreed, agreeing, joining } = standing(...[first, ...honest].map(own), takeOver);
    expect(agreeing.length).toBeGreaterThanOrEqual(membership.size.approvalThreshold);
    expect([agreed, joining.includes(victim as never)]).toEqual([null, false]);
  });

  it('ignores signatures by strangers and agreements to another reshare', () => {
    const elsewhere = agreement(staying[0]!, [keyOf(staying[0]!)], config.id);
    expect(standing(agreement(first, [memberOf('Mallory').key]), elsewhere).agreeing).toEqual([first]);
  });
});
