import { describe, expect, it } from '@jest/globals';
import { checkOtherNames, claimOf, draftOf, NO_DRAFT, withPaper, type HeirsDraft } from './draft.js';

const dead = { surname: 'Keller', givenNames: 'Ada', dateOfBirth: '1931-02-03' };
const identity = { surname: 'Frei', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };
const draft: HeirsDraft = {
  dead,
  isFromPaper: false,
  otherNames: [
    { surname: 'Meier', givenNames: 'Ada' },
    { surname: ' ', givenNames: '' },
  ],
  self: { identity, email: 'bruno@example.org', phone: '+41 44' },
};
const maiden = { surname: 'Meier', givenNames: 'Ada', dateOfBirth: '1931-02-03' };

describe('when a beneficiary has typed the names', () => {
  it('claims under every name with the same date of birth, and asks for email in the page’s language', () => {
    expect(claimOf(draft, 'es')).toEqual({
      identity: dead,
      heir: { identity, otherNames: [maiden] },
      contact: 'bruno@example.org, +41 44 [es]',
    });
  });

  it('keeps the given names if only an earlier surname is typed', () => {
    const typed = { ...draft, otherNames: [{ surname: 'Meier', givenNames: '' }] };
    expect(claimOf(typed, 'en').heir?.otherNames).toEqual([maiden]);
  });

  it('rejects another name that guardians could not read', () => {
    expect(() => checkOtherNames(draft, 0)).not.toThrow();
    const numbers = { ...draft, otherNames: [{ surname: '123', givenNames: '4' }] };
    expect(() => checkOtherNames(numbers, 0)).toThrow(expect.objectContaining({ code: 'IDENTITY_MALFORMED' }));
  });

  it.each([
    ['bruno@example.org, +41 44 [es]', 'bruno@example.org'],
    ['+41 44', ''],
  ])('prefills a correction from the sent claim: %s', (...[contact, email]) => {
    const sent = { identity: dead, display: '', contact, heir: { identity, display: '', otherNames: [maiden] } };
    expect(draftOf({ sent })).toEqual({
      ...draft,
      otherNames: [{ surname: 'Meier', givenNames: 'Ada' }],
      self: { ...draft.self, email },
    });
    expect(draftOf({ sent: null })).toBe(NO_DRAFT);
  });
});

describe('when a letter is scanned', () => {
  const letter = { owner: dead, beneficiary: { surname: 'Frei', givenNames: 'B.' } };

  it('fills in both names', () => {
    expect(withPaper(NO_DRAFT, letter)).toMatchObject({
      dead,
      isFromPaper: true,
      self: { identity: { ...letter.beneficiary, dateOfBirth: '' } },
    });
  });

  it('keeps what was typed, except other names of a different person', () => {
    expect(withPaper(draft, letter)).toEqual({ ...draft, isFromPaper: true });
    expect(withPaper(draft, { ...letter, owner: maiden })).toMatchObject({ dead: maiden, otherNames: [] });
  });

  it('asks for the name if the letter has none, even after one that had', () => {
    const old = { owner: null, beneficiary: null };
    expect(withPaper(withPaper(NO_DRAFT, letter), old).isFromPaper).toBe(false);
  });
});
