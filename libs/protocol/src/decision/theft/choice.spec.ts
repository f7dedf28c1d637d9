import { describe, expect, it } from '@jest/globals';
import { type Story, willFor } from '../story.fixture.js';
import { day, divorced, heir, onlyWill, report, robbed, takeOverWill } from './theft.fixture.js';

const STOPPED = { a1: 'CLAIM_VETOED' };
const naming = (...names: string[]) => willFor('', { executors: names.map((digest) => ({ digest })) });
/** The thief has added himself. On day 60 her recovery has carried that over. */
const carried = () =>
  divorced().change('a', naming('cara', 'thief')).wait(39).recover('a', 'new').change('a', naming('cara', 'thief'));

/** What each of these heirs finds once his own permission has taken effect. */
function withPermission(story: Story, ...names: string[]) {
  const claims = names.map((name) => heir(story, name).override('phone', day(20)));
  story.wait(90);
  return claims.map((claim) => Object.values(claim.settle().warn().outlook()).at(-1));
}

describe('her choice', () => {
  it('is no policy that she derives from the stored conditions after the report', () => {
    const story = report(carried().wait(5))
      .story.wait(5)
      .change('a', naming('cara', 'thief', 'gina'))
      .wait(35);
    expect(heir(story, 'thief').outlook()).toEqual(STOPPED);
    story.choose('a', willFor('cara')).wait(31);
    expect([heir(story, 'thief').outlook(), heir(story).outlook()]).toEqual([
      { a1: 'EXECUTOR_NOT_NAMED' },
      { a1: 166 },
    ]);
  });

  it('is no renewal either', () => {
    const story = report(robbed()).story.wait(8).recover('a', 'new').renew('a', willFor('cara'));
    expect(heir(story).outlook().a2).toBe('CLAIM_VETOED');
  });

  it('does not answer a report that follows it', () => {
    const story = report(robbed().recover('a', 'new').choose('a', willFor('thief')).wait(35)).story;
    expect(heir(story, 'thief').outlook()).toEqual(STOPPED);
  });

  it('for a will still counts if a later key makes the renewal', () => {
    const story = takeOverWill(report(robbed(onlyWill)).story.wait(90), 'a', 'new').choose('a', onlyWill('cara'));
    takeOverWill(story.wait(100), 'a', 'newer', 'her second').renew('a', onlyWill('cara'));
    expect(heir(story).outlook().a2).toBe(280);
  });

  it('is any later policy if the covered one changed no condition', () => {
    const story = report(divorced().change('a', willFor('cara')).wait(39))
      .story.wait(5)
      .recover('a', 'new');
    expect(heir(story).outlook()).toEqual(STOPPED);
    expect(heir(story.change('a', willFor('cara'))).outlook()).toEqual({ a1: 95 });
  });
});

describe('under a stored override', () => {
  /** These guardians sign the stored form, and the others of the quorum today's. */
  function answeredUnmarked(stored: number[], others: number[]): Story {
    const story = robbed();
    const claim = story.claim().approve();
    story.needsChoice = false;
    claim.override('phone', day(20), undefined, stored);
    story.needsChoice = true;
    claim.override('phone', day(20), undefined, others);
    return story.wait(5).recover('a', 'new').change('a', willFor('cara')).wait(5);
  }

  it('any later policy has ended the dispute, and neither a further signature nor a second report brings it back', () => {
    expect(heir(answeredUnmarked([1, 2, 3], [])).outlook()).toEqual({ a1: 100 });
    expect(heir(answeredUnmarked([1, 2, 3], [4])).outlook()).toEqual({ a1: 100 });
    expect(heir(report(answeredUnmarked([1, 2, 3], [])).story).outlook()).toEqual({ a1: 100 });
  });

  it('that takes q signatures of the stored form', () => {
    expect(heir(answeredUnmarked([1, 2], [3])).outlook()).toEqual(STOPPED);
    expect(heir(answeredUnmarked([1, 2, 2], [3])).outlook()).toEqual(STOPPED);
  });

  it('a copy may have been her choice, and so stops heirs who have a permission', () => {
    const story = carried().wait(35);
    story.needsChoice = false;
    report(story).story.needsChoice = true;
    expect(withPermission(story, 'cara', 'thief')).toEqual(['CLAIM_VETOED', 'CLAIM_VETOED']);
  });
});

describe('if she dies before she chooses', () => {
  const SERVED = [expect.any(Number), 'EXECUTOR_NOT_NAMED'];

  it('a permission voids what her recovery carried over unasked, so that her own heir inherits', () => {
    expect(withPermission(report(carried().wait(35)).story, 'cara', 'thief')).toEqual(SERVED);
    const renewed = robbed().recover('a', 'new').renew('a', willFor('thief')).wait(35);
    expect(withPermission(report(renewed).story, 'cara', 'thief')).toEqual(SERVED);
  });

  it('conditions that she built on the thief’s stop everybody', () => {
    const story = report(
      carried()
        .change('a', naming('cara', 'thief', 'gina'))
        .wait(35),
    ).story;
    expect(withPermission(story, 'cara', 'thief')).toEqual(['CLAIM_VETOED', 'CLAIM_VETOED']);
  });

  it('conditions from which she removed him stand', () => {
    const story = report(carried().change('a', naming('gina')).wait(35)).story;
    expect(withPermission(story, 'gina', 'cara')).toEqual(SERVED);
  });

  it('they also stand if a second thief has built on them', () => {
    const story = report(carried().change('a', naming('gina')).wait(35)).story.wait(1);
    const stolenAt = story.now;
    story.wait(1).change('a', naming('gina', 'thief'));
    const claim = heir(story, 'gina').override('phone', day(20)).override('new', stolenAt);
    story.wait(90);
    expect(claim.settle().warn().outlook().a1).toEqual(expect.any(Number));
  });

  it('a copy stays if she had no conditions for its path before', () => {
    const story = divorced(() => ({ recovery: { heirs: false } })).renew('a', willFor('thief'));
    report(story.wait(39).recover('a', 'new').renew('a', willFor('thief')).wait(35));
    expect(withPermission(story, 'thief', 'anyone')).toEqual(['CLAIM_VETOED', 'CLAIM_VETOED']);
  });
});
