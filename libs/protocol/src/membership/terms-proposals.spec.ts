import { describe, expect, it } from '@jest/globals';
import { EPOCHS, foundedFederation, guardianStatement } from './members.fixture.js';
import {
  findTerms,
  listTermsProposals,
  nextTermsNumber,
  termsDecision,
  verifyTermsVote,
  type TermsVote,
} from './terms.js';

describe.each(EPOCHS)('when terms are proposed in epoch $epoch', ({ config, membership, indexes }) => {
  const { policies } = membership;
  const q = config.size.approvalThreshold;
  const vote = (index: number, number: number, name: string, issuedAt = 1_760_000_000_000 + index): TermsVote => {
    const fields = { configId: config.id, number, name, policies, issuedAt };
    return verifyTermsVote(guardianStatement(config, index, 'federation-terms', fields), membership);
  };
  const votes = (count: number, number: number, name: string) =>
    indexes.slice(0, count).map((index) => vote(index, number, name));
  const harbour = { number: 1, name: 'Harbour', policies };

  it('lists a proposal with its distinct signers, earliest first', () => {
    const [one, two] = indexes as [number, number];
    const late = vote(one, 1, 'Harbour', 1_760_000_900_000);
    const found = listTermsProposals([late, vote(two, 1, 'Harbour'), vote(two, 1, 'Harbour')], membership);
    const proposedAt = 1_760_000_000_000 + two;
    expect(found).toEqual([{ ...harbour, signedBy: [two, one], proposedAt, isPossible: true }]);
  });

  it('lists each number separately, and only for the current config', () => {
    const proposed = [...votes(1, 1, 'Harbour'), ...votes(2, 2, 'Harbour')];
    expect(listTermsProposals(proposed, membership).map(({ signedBy }) => signedBy.length)).toEqual([1, 2]);
    expect(listTermsProposals(proposed, EPOCHS.find((other) => other.config !== config)!.membership)).toEqual([]);
  });

  it('marks a proposal as impossible once rival votes prevent it from reaching q', () => {
    const rest = indexes.slice(q - 1).map((index) => vote(index, 1, 'Quay'));
    const isPossible = (others: readonly TermsVote[]) =>
      listTermsProposals([...votes(q - 1, 1, 'Harbour'), ...others], membership).map((each) => [
        each.name,
        each.isPossible,
      ])[0];
    expect(isPossible(rest.slice(1))).toEqual(['Harbour', true]);
    expect(isPossible(rest)).toEqual(['Harbour', false]);
  });

  it('marks both rival proposals as impossible when each has q votes', () => {
    const both = [...votes(q, 1, 'Harbour'), ...votes(q, 1, 'Quay')];
    expect(listTermsProposals(both, membership).map(({ isPossible }) => isPossible)).toEqual([false, false]);
  });

  it('omits proposals numbered no higher than the terms in force', () => {
    const all = [...votes(q, 2, 'Pier'), vote(indexes[0]!, 1, 'Harbour'), vote(indexes[0]!, 3, 'Quay')];
    const changed = membership.with({ terms: findTerms(all, membership) });
    expect(listTermsProposals(all, changed).map(({ name }) => name)).toEqual(['Quay']);
  });

  it('picks the lowest free number, even if one guardian has used a very high one', () => {
    expect(nextTermsNumber([], membership)).toBe(1);
    expect(nextTermsNumber([vote(indexes[0]!, 1, 'Harbour'), vote(indexes[0]!, 1_000_000, 'Quay')], membership)).toBe(
      2,
    );
    const all = votes(q, 4, 'Pier');
    expect(nextTermsNumber(all, membership.with({ terms: findTerms(all, membership) }))).toBe(5);
  });

  it('lets a guardian sign one proposal per number, and recognises a repeat', () => {
    const own = [vote(indexes[0]!, 1, 'Harbour')];
    expect(termsDecision(harbour, [], membership)).toEqual({ allowed: true, isSigned: false });
    expect(termsDecision(harbour, own, membership)).toEqual({ allowed: true, isSigned: true });
    expect(termsDecision({ ...harbour, number: 2 }, own, membership)).toMatchObject({ isSigned: false });
    expect(termsDecision({ ...harbour, name: 'Quay' }, own, membership)).toMatchObject({ code: 'TERMS_RIVAL_SIGNED' });
    const stricter = { ...policies, recoveryDelaySeconds: 9 * 86_400 };
    const rival = termsDecision({ ...harbour, policies: stricter }, own, membership);
    expect(rival).toMatchObject({ code: 'TERMS_RIVAL_SIGNED' });
  });

  const WAITS = ['recoveryDelaySeconds', 'inheritanceWaitingSeconds'] as const;

  it.each(WAITS)('enforces seven days if the stored %s is less, except in a trial', (wait) => {
    const enforced = (more: object) =>
      foundedFederation(3, { policies: { ...policies, [wait]: 43, ...more } }).membership.policies[wait];
    expect([enforced({}), enforced({ trial: true })]).toEqual([7 * 86_400, 43]);
  });

  it.each(WAITS)('gives TERMS_DELAY_TOO_SHORT if %s is less than seven days, except in a trial', (wait) => {
    const hasty = { ...harbour, policies: { ...policies, [wait]: 7 * 86_400 - 1 } };
    expect(termsDecision(hasty, [], membership)).toMatchObject({ code: 'TERMS_DELAY_TOO_SHORT' });
    const trial = foundedFederation(3, { policies: { ...policies, trial: true } });
    expect(termsDecision(hasty, [], trial.membership)).toMatchObject({ allowed: true });
  });

  it('gives TERMS_OUTDATED for a number no higher than that of the terms in force', () => {
    const all = votes(q, 2, 'Pier');
    const changed = membership.with({ terms: findTerms(all, membership) });
    for (const number of [1, 2]) {
      expect(termsDecision({ ...harbour, number }, [], changed)).toMatchObject({ code: 'TERMS_OUTDATED' });
    }
    expect(termsDecision({ ...harbour, number: 3 }, [], changed)).toMatchObject({ allowed: true });
  });
});
