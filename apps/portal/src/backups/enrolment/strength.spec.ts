import { beforeAll, describe, expect, it } from '@jest/globals';
import { type GuessEstimator, loadGuessEstimator, MAX_ESTIMATED_LENGTH } from './guess-estimator.js';
import { collusionTime, rate, strengthOf } from './strength.js';

const identity = { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' };

describe('when guardians who collude search offline', () => {
  it('counts half of the guesses, ten a second and core', () => {
    expect(collusionTime(13, 1)).toEqual({ unit: 'minutes', count: 6 });
    expect(collusionTime(30)).toEqual({ unit: 'hours', count: 14 });
    expect(collusionTime(45)).toEqual({ unit: 'years', count: 55 });
  });

  it('calls a PIN an instant and a long phrase more than anybody waits for', () => {
    expect(collusionTime(13)).toEqual({ unit: 'instant', count: 0 });
    expect(collusionTime(60)).toEqual({ unit: 'ages', count: 1000 });
  });
});

describe('when memorable information is typed', () => {
  let estimator: GuessEstimator;
  beforeAll(async () => {
    estimator = await loadGuessEstimator();
  }, 60_000);
  const rated = (text: string, withLists = true) =>
    rate({ kind: 'assessed', text, identity }, withLists ? estimator : undefined);

  it.each([
    ['anna eriksson', 'name'],
    ['correct horse battery staple', 'weak'],
    ['one two three four five six', 'weak'],
    ['uno dos tres cuatro cinco seis', 'weak'],
    ['walnut ferry quietly purple ladder', 'strong'],
    ['nogal barcaza morada escalera trueno', 'strong'],
  ])('rates “%s” as %s', (text, level) => expect(rated(text).level).toBe(level));

  it.each(['1qaz2wsx3edc4rfv', 'p4ssw0rd1234', 'c0ntr4señ4'])('sees through %s only with the lists', (text) => {
    expect([rated(text, false).level, rated(text).level]).toEqual([expect.stringMatching(/fair|strong/), 'weak']);
  });

  it('finds the name and the date of birth inside a word', () => {
    expect(rated('eriksson12081974')).toMatchObject({
      level: 'weak',
      warnings: expect.arrayContaining(['CONTAINS_NAME', 'CONTAINS_BIRTH_DATE']),
    });
  });

  it('matches only the beginning of a long text', () => {
    const long = 'p4$$w0rd!1|7 '.repeat(78);
    expect(estimator(long, identity)).toEqual(estimator(long.slice(0, MAX_ESTIMATED_LENGTH), identity));
  });

  it('gives no credit for case, which does not count', () => {
    expect(strengthOf(' PaSSword ', identity)).toEqual({ kind: 'assessed', text: 'password', identity });
  });

  it('tells empty text from text that cannot be used', () => {
    expect(strengthOf('  ', identity)).toEqual({ kind: 'empty' });
    expect(strengthOf('x'.repeat(100_000), identity)).toEqual({ kind: 'refused', code: 'MEMORABLE_TOO_LONG' });
  });
});
