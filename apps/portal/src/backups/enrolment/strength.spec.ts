// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import { type GuessEstimator, loadGuessEstimator, MAX_ESTIMATED_LENGTH } from './guess-estimator.js';
import { collusionTime, rate, strengthOf } from './strength.js';

const identity = { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' };

describe('when colluding guardians run an offline brute-force search', () => {
  it('estimates the time for half of the search space, at ten guesses per second and core', () => {
    expect(collusionTime(13, 1)).toEqual({ unit: 'minutes', count: 6 });
    expect(collusionTime(30)).toEqual({ unit: 'hours', count: 14 });
    expect(collusionTime(45)).toEqual({ unit: 'years', count: 55 });
  });

  it('reports "instant" for a PIN and "ages" for a long phrase', () => {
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

  it.each(['1qaz2wsx3edc4rfv', 'p4ssw0rd1234', 'c0ntr4señ4'])('rates %s as weak only with dictionaries', (text) => {
    expect([rated(text, false).level, rated(text).level]).toEqual([expect.stringMatching(/fair|strong/), 'weak']);
  });

  it('finds the name and the date of birth inside a word', () => {
    expect(rated('eriksson12081974')).toMatchObject({
      level: 'weak',
      warnings: expect.arrayContaining(['CONTAINS_NAME', 'CONTAINS_BIRTH_DATE']),
    });
  });

  it('estimates only the first MAX_ESTIMATED_LENGTH characters of a long text', () => {
    const long = 'p4$$w0rd!1|7 '.repeat(78);
    expect(estimator(long, identity)).toEqual(estimator(long.slice(0, MAX_ESTIMATED_LENGTH), identity));
  });

  it('rates the normalised text, so capitals add no strength', () => {
    expect(strengthOf(' PaSSword ', identity)).toEqual({ kind: 'assessed', text: 'password', identity });
  });

  it('distinguishes empty text from text that is too long', () => {
    expect(strengthOf('  ', identity)).toEqual({ kind: 'empty' });
    expect(strengthOf('x'.repeat(100_000), identity)).toEqual({ kind: 'refused', code: 'MEMORABLE_TOO_LONG' });
  });
});
