import { describe, expect, it } from '@jest/globals';
import { canonicalPhrase, type SecretPhraseTest } from '@wardkeep/client/internal';
import { generateSecretPhrase } from '@wardkeep/client/browser';
import { firstPhraseDraft, type PhraseDraft, settlePhrase } from './phrase-draft.js';
import { BEN, itemOf, plansWith } from './plans.fixture.js';

const [PHRASE, OTHER] = [generateSecretPhrase(), generateSecretPhrase()];

/** @param phrases - of the plan's items; null for an item of an earlier release */
function settle(phrases: Readonly<Record<string, string | null>>, draft: Partial<PhraseDraft>) {
  const [plan = null] = plansWith(...Object.keys(phrases).map((id) => itemOf(id, [BEN])));
  const testSecretPhrase = async ({ backupId, phrase }: SecretPhraseTest) =>
    phrases[backupId] === null ? 'unknown' : phrases[backupId] === canonicalPhrase(phrase) ? 'match' : 'mismatch';
  return settlePhrase(
    { testSecretPhrase },
    { ...firstPhraseDraft(plan, OTHER), ...draft },
    { plan, backupId: undefined },
    {},
  );
}

describe('when an item joins a plan', () => {
  it("accepts the plan's phrase, normalised as a beneficiary would send it", async () => {
    expect(await settle({ a: PHRASE }, { typed: PHRASE.replaceAll(' ', ', ') })).toEqual({
      fault: null,
      phrase: PHRASE,
      others: [],
    });
  });

  it.each([
    ['missing', ' '],
    ['unusable', 'a\u0000b'],
    ['typo', PHRASE.replace(/^\w+/, 'xqzt')],
    ['mismatch', OTHER],
  ])('rejects a phrase as %s, even if it is typed twice', async (fault, typed) => {
    expect(await settle({ old: null, a: PHRASE }, { typed, again: typed })).toEqual({ fault });
  });

  it('names the items that the phrase may not open', async () => {
    expect(await settle({ old: null, a: PHRASE, b: OTHER }, { typed: PHRASE })).toMatchObject({ others: ['old', 'b'] });
  });

  it('requires the phrase twice if no item can test it', async () => {
    expect(await settle({ old: null }, { typed: 'old oak' })).toEqual({ fault: 'untested' });
    expect(await settle({ old: null }, { typed: 'old oak', again: 'old elm' })).toEqual({ fault: 'different' });
    expect(await settle({ old: null }, { typed: 'old oak', again: 'Old oak' })).toMatchObject({ phrase: 'old oak' });
  });
});

describe('when a new phrase is made', () => {
  it('must be typed back', async () => {
    expect(await settle({}, {})).toEqual({ fault: 'unwritten' });
    expect(await settle({}, { again: PHRASE })).toEqual({ fault: 'miscopied' });
    expect(await settle({}, { source: 'own', typed: 'green lamps', again: 'green lambs' })).toEqual({
      fault: 'miscopied',
    });
    expect(await settle({}, { again: `1. ${OTHER.toUpperCase()}` })).toEqual({
      fault: null,
      phrase: OTHER,
      others: [],
    });
  });

  it('names the items that keep the earlier phrase', async () => {
    expect(await settle({ a: PHRASE }, { source: 'generated', again: OTHER })).toMatchObject({ others: ['a'] });
  });

  it('rejects a custom phrase that looks like a generated one with a typo', async () => {
    expect(await settle({}, { source: 'own', typed: 'zoo '.repeat(7) })).toEqual({
      fault: 'lookalike',
    });
  });
});
