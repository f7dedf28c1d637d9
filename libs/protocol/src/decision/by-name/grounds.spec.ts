import { describe, expect, it } from '@jest/globals';
import { deriveOwners } from '../owner/owner-state.js';
import { DAY, START, Story } from '../story.fixture.js';
import { agreedLosses, mayIdBeKnown, policiesWithHerContact } from './grounds.js';

const PATHS = { recovery: {} };

describe('the numbers that count as hers', () => {
  /** Her first phone signs policy 1 on day 0 and policy 2 on day 1. */
  const changed = () => new Story().enrolByName('a').wait(1).change('a', PATHS);
  const recovered = () => changed().wait(1).recover('a', 'new').wait(1);

  function numbers(story: Story, lostAt: number | null = null, losses = new Map<string, number>()) {
    const item = deriveOwners([story.item('a')], { kind: 'recovery' }, story.now)[0]!.items[0]!;
    return policiesWithHerContact(item, lostAt, losses).map(({ body }) => body.number);
  }

  it('include those of her former key after a change that is no choice', () => {
    expect(numbers(recovered().change('a', PATHS))).toEqual([1, 2, 3]);
  });

  it('include those that a choice after her loss would strike out', () => {
    const story = recovered().choose('a', PATHS);
    expect([numbers(story), numbers(story, story.now)]).toEqual([
      [1, 3],
      [1, 2],
    ]);
  });

  it('include those that a reported choice would strike out', () => {
    const story = recovered().choose('a', PATHS);
    story
      .claim()
      .approve()
      .override('new', story.now - DAY / 2);
    expect(numbers(story)).toEqual([1, 2]);
  });

  it('include one that her next key sets after a choice', () => {
    const story = recovered().choose('a', PATHS).wait(1).recover('a', 'newer').wait(1).change('a', PATHS);
    expect(numbers(story)).toEqual([1, 3, 4]);
  });

  it('exclude one of her former key that arrived together with her choice', () => {
    expect(numbers(changed().recover('a', 'new').choose('a', PATHS))).toEqual([1, 3]);
  });

  it('include the one that she enrolled, even if its commit arrived after a later one', () => {
    const story = new Story().enrolByName('a').wait(1).renew('a');
    story.item('a').commits.reverse();
    expect(numbers(story, null, new Map([['phone', START]]))).toEqual([1]);
  });

  it('are compared also by a node that lacks the first commit', () => {
    const story = new Story().enrolByName('a').wait(1).renew('a').erase('a1');
    story.item('a').commits.shift();
    expect(numbers(story)).toContain(2);
  });

  it('are limited by no loss if guardians recorded none', () => {
    const story = recovered();
    expect(agreedLosses([story.item('a')], story.membership)).toEqual(new Map());
  });
});

describe('an id that a claimant may have seen', () => {
  const claimBetween = (approvedAt: number, expiresAt: number) => [{ claimId: 'seen', approvedAt, expiresAt }];

  it.each([
    [-1, false],
    [0, true],
  ])('needs a claim that was still open at the enrolment: it expired %i ms from then', (ms, isKnown) => {
    expect(mayIdBeKnown(new Story().enrol('a').item('a'), claimBetween(START - DAY, START + ms))).toBe(isKnown);
  });

  it('needs only one of the versions with a sentence', () => {
    const item = new Story().enrol('a').wait(10).renew('a').item('a');
    expect(mayIdBeKnown(item, claimBetween(START + DAY, START + 2 * DAY))).toBe(true);
  });

  it('stays known after another claim has taken the backup over', () => {
    const item = new Story().enrol('a').wait(10).recover('a', 'new').item('a');
    expect(mayIdBeKnown(item, claimBetween(START + DAY, START + 2 * DAY))).toBe(true);
  });
});
