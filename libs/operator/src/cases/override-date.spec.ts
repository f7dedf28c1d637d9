import { describe, expect, it } from '@jest/globals';
import { actsOnItems, dateChoices, doubtsAboutDate, effectOfDate, freedActs } from './override-date.js';

const HOUR = 3_600_000;
const DAY = '2030-03-05';
const MIDNIGHT = Date.parse(DAY);
const actAt = (at: number, kind = 'policy', backupId = 'a') => ({ kind, backupId, at, notBefore: at, notAfter: at });
type Act = ReturnType<typeof actAt>;
const choicesOf = (acts: Act[], zone = 'Z', bounds = {}) =>
  dateChoices(
    { date: DAY, startsAt: Date.parse(`${DAY}T00:00${zone}`) },
    { acts, earliestSince: null, now: MIDNIGHT + 100 * HOUR, ...bounds },
  );
const outcomesOf = (...args: Parameters<typeof choicesOf>) =>
  choicesOf(...args).map(({ since }) => args[0].map((act) => effectOfDate(act, since)).join());
const ZONES = ['-12:00', '-08:00', 'Z', '+05:30', '+14:00'];
const EACH_GAP = ['void,void', 'stands,void', 'stands,stands'];

describe('dateChoices', () => {
  it.each(ZONES)('gives a guardian at %s the start of the day if the key did nothing on it', (zone) => {
    const acts = [actAt(MIDNIGHT - 14 * HOUR), actAt(MIDNIGHT + 36 * HOUR + 1)];
    expect(choicesOf(acts, zone)).toEqual([
      { since: Date.parse(`${DAY}T00:00${zone}`), lastOwn: null, firstVoid: null },
    ]);
  });

  it.each(ZONES.flatMap((owner) => ZONES.map((guardian) => [owner, guardian])))(
    'separates a change and a theft on one day at %s, for a guardian at %s',
    (owner, guardian) => {
      const acts = ['00:01', '23:59'].map((time) => actAt(Date.parse(`${DAY}T${time}${owner}`)));
      expect(outcomesOf(acts, guardian)).toEqual(EACH_GAP);
    },
  );

  it('keeps an hour from each act, or half of a shorter gap', () => {
    const acts = [0, 1, 9].map((hours) => actAt(MIDNIGHT + hours * HOUR));
    expect(choicesOf(acts).map(({ since }) => Math.round((since - MIDNIGHT) / 60_000))).toEqual([-60, 30, 120, 600]);
  });

  it('separates acts that are a millisecond apart, but not simultaneous ones', () => {
    expect(outcomesOf([actAt(MIDNIGHT), actAt(MIDNIGHT + 1)])).toEqual(EACH_GAP);
    expect(outcomesOf([actAt(MIDNIGHT), actAt(MIDNIGHT)])).toEqual(['void,void', 'stands,stands']);
  });

  it('avoids the time in which a late act may have been accepted, and says so if it cannot', () => {
    const late = { ...actAt(MIDNIGHT), notAfter: MIDNIGHT + 5 * HOUR };
    expect(outcomesOf([late, actAt(MIDNIGHT + 6 * HOUR)])).toEqual(EACH_GAP);
    expect(outcomesOf([late, actAt(MIDNIGHT + 4 * HOUR)])).toContain('unsure,void');
  });

  it('stays between the earliest date and the present', () => {
    expect(choicesOf([], '+14:00', { earliestSince: MIDNIGHT })).toMatchObject([{ since: MIDNIGHT }]);
    expect(choicesOf([], '-08:00', { now: MIDNIGHT })).toMatchObject([{ since: MIDNIGHT - HOUR }]);
    expect(choicesOf([], 'Z', { now: MIDNIGHT - 15 * HOUR })).toEqual([]);
    expect(choicesOf([], 'Z', { earliestSince: MIDNIGHT + 37 * HOUR })).toEqual([]);
  });

  it.each(['', '0002-03-05'])('offers nothing for the half-typed day “%s”', (date) => {
    expect(dateChoices({ date, startsAt: Date.parse(date) }, { acts: [], earliestSince: null, now: MIDNIGHT })).toEqual(
      [],
    );
  });
});

describe('the preview of a date', () => {
  const acts = [actAt(10, 'enrolment'), actAt(20, 'deletion', 'b'), actAt(30, 'veto', 'b')];

  it.each([
    [9, ['voidsEnrolment']],
    [10, []],
    [29, []],
    [30, ['vetoStands', 'voidsNothing']],
  ])('at %d warns of %j', (since, doubts) => expect(doubtsAboutDate(acts, since)).toEqual(doubts));

  it('keeps only the veto of an item that the override leaves out', () => {
    expect(actsOnItems(acts, ['a'])).toEqual([acts[0], acts[2]]);
  });

  it('lists what a later date or a revocation frees', () => {
    expect([freedActs(acts, 10, 20), freedActs(acts, 10, null), freedActs(acts, null, null)]).toEqual([
      [acts[1]],
      acts.slice(1),
      acts,
    ]);
  });
});
