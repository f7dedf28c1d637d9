import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { codeOf } from '../claims/claims.fixture.js';
import { EPOCHS, FIRST, guardianStatement, restored, SECOND } from './members.fixture.js';
import { findTerms, verifyTermsVote, type TermsVote } from './terms.js';

describe.each(EPOCHS)('when guardians change the terms in epoch $epoch', (federation) => {
  const { config, membership, indexes } = federation;
  const q = config.size.approvalThreshold;
  const textOf = (index: number, number: number, name: string, common: object = {}, fields: object = {}) => {
    const terms = { configId: config.id, number, name, policies: config.policies, ...fields };
    return guardianStatement(config, index, 'federation-terms', terms, common);
  };
  const vote = (index: number, number: number, name: string): TermsVote =>
    verifyTermsVote(textOf(index, number, name), membership);
  const votes = (count: number, number: number, name: string) =>
    indexes.slice(0, count).map((index) => vote(index, number, name));
  const nameOf = (all: readonly TermsVote[]) => findTerms(all, membership)?.name ?? null;

  it("adopts terms that q guardians have signed, in place of the config's", () => {
    const terms = findTerms(votes(q, 1, 'Harbour'), membership)!;
    expect(terms).toMatchObject({ configId: config.id, number: 1, name: 'Harbour', policies: config.policies });
    expect(terms.proof).toHaveLength(q);
    const changed = membership.with({ terms });
    expect([membership.name, changed.name]).toEqual(['Lighthouse', 'Harbour']);
    expect(membership.signedPolicies).toEqual(config.policies);
  });

  it('adopts nothing with q − 1 votes, even with duplicates', () => {
    expect(nameOf(votes(q - 1, 1, 'Harbour'))).toBeNull();
    expect(nameOf([...votes(q - 1, 1, 'Harbour'), ...votes(q - 1, 1, 'Harbour')])).toBeNull();
  });

  it('adopts the highest number that has q votes', () => {
    const old = votes(q, 1, 'Harbour');
    expect(nameOf([...old, ...votes(q - 1, 2, 'Quay')])).toBe('Harbour');
    expect(nameOf([...votes(q, 2, 'Quay'), ...old])).toBe('Quay');
  });

  it('does not add up votes with different content or different numbers', () => {
    const half = votes(q - 1, 1, 'Harbour');
    const last = indexes.at(-1)!;
    expect(nameOf([...half, vote(last, 1, 'Quay')])).toBeNull();
    expect(nameOf([...half, vote(last, 2, 'Harbour')])).toBeNull();
    const policies = { ...config.policies, recoveryDelaySeconds: 1 };
    const other = verifyTermsVote(textOf(last, 1, 'Harbour', {}, { policies }), membership);
    expect(nameOf([...half, other])).toBeNull();
  });

  it('keeps terms with q votes when one guardian equivocates under the same number', () => {
    expect(nameOf([...votes(q, 1, 'Harbour'), vote(indexes[0]!, 1, 'Quay')])).toBe('Harbour');
  });

  it('adopts neither of two conflicting terms that both have q votes under one number', () => {
    const both = [...votes(q, 2, 'Harbour'), ...votes(q, 2, 'Quay')];
    expect(nameOf(both)).toBeNull();
    expect(nameOf([...both, ...votes(q, 1, 'Pier')])).toBe('Pier');
  });

  it('keeps terms after a signer is restored, and rejects new votes from its superseded key', async () => {
    const { membership: later } = restored(federation, 1);
    expect(findTerms(votes(q, 1, 'Harbour'), later)?.name).toBe('Harbour');
    expect(await codeOf(() => verifyTermsVote(textOf(1, 1, 'Harbour'), later))).toBe('GENERATION_SUPERSEDED');
  });

  it('gives the same result regardless of order and duplicates', async () => {
    const all = indexes.flatMap((index) => [vote(index, 1, 'Harbour'), vote(index, 1, 'Quay'), vote(index, 2, 'Pier')]);
    const picks = fc
      .uniqueArray(fc.nat(all.length - 1))
      .chain((chosen) =>
        fc
          .shuffledSubarray([...chosen, ...chosen], { minLength: chosen.length * 2 })
          .map((order) => [chosen, order] as const),
      );
    await fc.assert(
      fc.property(picks, ([chosen, order]) => {
        expect(nameOf(order.map((at) => all[at]!))).toBe(nameOf(chosen.map((at) => all[at]!)));
      }),
    );
  });
});

describe('when terms are of another config', () => {
  const text = (index: number, { config } = FIRST) =>
    guardianStatement(config, index, 'federation-terms', {
      configId: config.id,
      number: 1,
      name: 'Harbour',
      policies: config.policies,
    });

  it('throws EPOCH_OVER for votes from a past epoch, and never counts them', async () => {
    expect(await codeOf(() => verifyTermsVote(text(1), SECOND.membership))).toBe('EPOCH_OVER');
    const old = FIRST.indexes.map((index) => verifyTermsVote(text(index), FIRST.membership));
    expect(findTerms(old, FIRST.membership)?.name).toBe('Harbour');
    expect(findTerms(old, SECOND.membership)).toBeNull();
    const mixed = [...old, ...[6, 7].map((index) => verifyTermsVote(text(index, SECOND), SECOND.membership))];
    expect(findTerms(mixed, SECOND.membership)).toBeNull();
  });

  it("does not apply an old config's terms to its successor", () => {
    const terms = findTerms(
      FIRST.indexes.map((index) => verifyTermsVote(text(index), FIRST.membership)),
      FIRST.membership,
    );
    expect(SECOND.membership.with({ terms }).name).toBe('Lighthouse');
  });
});
