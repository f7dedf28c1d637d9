import { describe, expect, it } from '@jest/globals';
import { DAY, Story, willFor, type Claim } from '../story.fixture.js';
import { day, divorced, heir } from './theft.fixture.js';

const HOUR = DAY / 24;
const dateOf = (days: number) => new Date(day(days)).toISOString().slice(0, 10);
const both = willFor('', { executors: [{ digest: 'cara' }, { digest: 'thief' }] });
const UNNAMED = 'EXECUTOR_NOT_NAMED';

/** She dies on day 21, and the key signs some hours after that day has begun in UTC. It is day 80. */
function changedAfter(hours: number, paths: object, story = divorced()): Story {
  story.diedAt = day(21);
  story.now = Date.parse(dateOf(21)) + hours * HOUR;
  story.change('a', paths).now = day(80);
  return story;
}
const outcomes = (story: Story) => ['cara', 'thief', 'ben'].map((name) => heir(story, name).outlook().a1);

describe('a policy from after the certified day of death', () => {
  it('names no heir once that day has ended everywhere, and other heirs proceed', () => {
    expect(outcomes(changedAfter(36, both))).toEqual([110, UNNAMED, UNNAMED]);
    expect(outcomes(changedAfter(36 - 1 / HOUR, both))).toEqual([110, 110, UNNAMED]);
  });

  it('is not void, so a wrong date does not bring back an heir whom she replaced', () => {
    const story = divorced().wait(59);
    story.diedAt = day(5);
    expect(outcomes(story)).toEqual([UNNAMED, UNNAMED, UNNAMED]);
  });

  it('shortens no wait, and does not name a backup’s first heir', () => {
    const slow = new Story().enrol('a', 'phone', willFor('cara', { waitingSeconds: 100 * 86_400 }));
    expect(outcomes(changedAfter(48, willFor('cara'), slow))[0]).toBe(180);
    const open = new Story().enrol('a', 'phone', willFor('', { executors: [] }));
    expect(outcomes(changedAfter(48, willFor('thief'), open))[1]).toBe(UNNAMED);
  });

  it('is judged by the latest day that q approvers reach', () => {
    function withDates(...days: number[]): Claim {
      const claim = changedAfter(48, both).claim('inheritance').approve([1, 2, 3, 4].slice(0, days.length));
      for (const [at, { vote }] of claim.votes.entries())
        Object.assign(vote.statement.body.death!, { date: dateOf(days[at]!) });
      return claim.match([1, 2, 3, 4].slice(0, days.length), undefined, 'thief').warn();
    }
    expect(
      [withDates(21, 21, 70), withDates(21, 70, 70), withDates(21, 70, 70, 70)].map((each) => each.outlook().a1),
    ).toEqual([UNNAMED, UNNAMED, 110]);
  });
});
