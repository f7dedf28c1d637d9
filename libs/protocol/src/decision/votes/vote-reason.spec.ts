import { expect, it } from '@jest/globals';
import { isReservedNote, reasonOf } from './vote-reason.js';

const GIVEN_UP = 'The claimant no longer uses this claim. Its override stands.';
const MET_ALIVE =
  'Guardians met this person alive after the claim was opened. For a later death or a namesake, open a new claim.';

it.each([
  ['not-convinced', GIVEN_UP, 'given-up'],
  ['not-convinced', MET_ALIVE, 'met-alive'],
  ['not-convinced', 'He lied.', 'not-convinced'],
  ['not-the-person', GIVEN_UP, 'not-the-person'],
  ['mistake', null, 'mistake'],
] as const)('reads the stored reason %s with the text %j as %s', (kind, text, expected) => {
  expect(reasonOf({ reason: { kind, text } })).toBe(expected);
});

it('finds no reason in a vote that gives none', () => {
  expect([reasonOf({}), reasonOf({ reason: null })]).toEqual([null, null]);
});

it.each([
  [GIVEN_UP, true],
  [MET_ALIVE, true],
  ['He lied.', false],
  [null, false],
])('reserves the note %j only if it would pass for a fixed reason', (note, isReserved) => {
  expect(isReservedNote(note)).toBe(isReserved);
});
