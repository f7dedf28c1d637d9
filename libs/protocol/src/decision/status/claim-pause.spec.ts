import { describe, expect, it } from '@jest/globals';
import { itemStatusOf } from '../claim-views.js';
import { isDelayedByPause, pauseLastsUntil, shownDelayEnd } from '../pause-views.js';
import { type Claim, DAY, START, Story, willFor } from '../story.fixture.js';
import { followsWillTakeOver, willStatusOf } from '../will-take-over.js';

const dayOf = (time: number | null | undefined): number => (time! - START) / DAY;
const delayOf = (days: number) => ({ recovery: { delaySeconds: days * 86_400 } });
const heirsPaths = (more: object = {}) => willFor('notary', { waitingSeconds: 30 * 86_400, ...more });

function on(day: number, claim: Claim): Claim {
  claim.story.now = START + Math.round(day * DAY);
  return claim;
}

function pause(day: number, claim: Claim): Claim {
  claim.changes = { ...claim.changes, pausedAt: on(day, claim).story.now };
  return claim;
}

/** Two devices' backups that wait 2 and 20 days, approved on day 0. */
const recovery = () => new Story().enrol('a', 'phone', delayOf(2)).enrol('b', 'laptop', delayOf(20)).claim().approve();
const inheritance = (more?: object) => new Story().enrol('a', 'phone', heirsPaths(more)).heirs();

/** A will whose wait runs from day 5 to day 35. */
function withWill(warnedOn = 5): Claim {
  const story = new Story().enrol('a').enrol('will', 'phone', { inheritance: heirsPaths().inheritance });
  const claim = story.claim().approve();
  claim.changes = { wills: { matches: [], warnedAt: new Map([['will', START + warnedOn * DAY]]) } };
  story.wait(5).recover('a', 'new', claim.claimId);
  return claim;
}

function willOf(claim: Claim) {
  const { state, wills } = claim.derive();
  const inputs = [state, wills[0]!, claim.story.now] as const;
  return { day: dayOf(wills[0]!.readyAt), status: willStatusOf(...inputs), follows: followsWillTakeOver(...inputs) };
}

describe('a paused recovery', () => {
  it.each([
    [0, { a1: 9, b1: 27 }],
    [5, { a1: 12, b1: 27 }],
    [32, { a1: 39, b1: 39 }],
    [32.5, { a1: 'CLAIM_EXPIRED', b1: 39.5 }],
  ])('opens, after a pause on day %d, on days %j', (day, outlook) => {
    expect(pause(day, recovery()).outlook()).toEqual(outlook);
  });

  it('leaves 30 days to open each backup', () => {
    const claim = pause(1, recovery());
    expect([39, 39.5].map((day) => on(day, claim).outlook().a1)).toEqual([9, 'CLAIM_EXPIRED']);
    expect(dayOf(claim.derive().state.expiresAt)).toBe(57);
  });

  it('keeps the whole week after a pause long before the approvals, even without a delay', () => {
    const claim = pause(0, new Story().enrol('a', 'phone', delayOf(0)).claim().approve([1]));
    expect(claim.version('a1').state).not.toHaveProperty('pause');
    expect(on(20, claim).approve([2, 3]).outlook()).toEqual({ a1: 27 });
  });

  it('spends none of the week during a veto that is later overridden', () => {
    const claim = on(1, pause(0, recovery())).veto('a');
    on(10, claim).story.undatedOverride('a', 'phone', null, 7).undatedOverride('b', 'laptop', null, 50);
    expect(on(17, claim).outlook()).toEqual({ a1: 24, b1: 27 });
  });

  it('can be paused while only an override keeps it alive', () => {
    const claim = on(1, recovery()).veto('a');
    on(26, claim).override('phone', START + 1, ['a']);
    expect(pause(45, claim).outlook().a1).toBe(52);
  });

  it('waits again for a fresh start during the added week of its life', () => {
    const claim = pause(0, recovery());
    on(35, claim).story.recover('a', 'new').wait(1).renew('a');
    expect(claim.outlook().a2).toBe(45);
  });
});

describe('a paused inheritance', () => {
  it.each([
    [0, 37, 157],
    [40, 47, 157],
    [150, 157, 247],
    [150.5, 'CLAIM_EXPIRED', 150],
  ])('after a pause on day %d opens on %s and expires on %d', (day, opens, expires) => {
    const claim = pause(day, inheritance());
    expect([claim.outlook().a1, dayOf(claim.version('a1').state.heirs?.expiresAt)]).toEqual([opens, expires]);
  });

  it('does not count the pause as a sign of life', () => {
    const claim = pause(40, inheritance({ silenceSeconds: 50 * 86_400 }));
    expect([claim.outlook().a1, claim.version('a1').state.heirs?.refusal?.code]).toEqual([57, 'DELAY_NOT_OVER']);
  });

  it('adds the week to the dates before and after a bounce', () => {
    const claim = pause(1, inheritance());
    expect(claim.version('a1').state.heirs?.waiting).not.toHaveProperty('untilBeforeBounce');
    claim.story.bouncedAt.set('a', claim.story.now);
    const { until, untilIfTold, untilBeforeBounce } = claim.version('a1').state.heirs!.waiting!;
    expect([until, untilIfTold, untilBeforeBounce].map(dayOf)).toEqual([67, 37, 37]);
  });

  it('stays paused when it is continued, and a continuation has a pause of its own', () => {
    const first = pause(1, inheritance());
    const second = first.story.heirs(first);
    expect([second.outlook().a1, first.story.heirs(second).outlook().a1]).toEqual([37, 37]);
    expect(pause(36, second).outlook().a1).toBe(43);
  });
});

describe('the take-over of a will', () => {
  it('waits a week longer, also after a late warning', () => {
    expect([5, 33].map((warnedOn) => willOf(pause(34, withWill(warnedOn))).day)).toEqual([42, 47]);
  });

  it.each([
    [35, false],
    [35.5, true],
  ])('after a pause on day %d, is followed from a peer: %s', (day, follows) => {
    expect(willOf(on(36, pause(day, withWill())))).toEqual({ day: day + 7, status: 'waiting', follows });
  });
});

describe('rejections of a claim that has opened an item', () => {
  /** Its approvers 5, 7 and 8 have left, so no rejection withdraws an approval. */
  function afterReshare(claim: Claim): Claim {
    claim.votes.length = 0;
    on(0, claim).approve([5, 7, 8]);
    on(6, claim).open('a1').story.reshare();
    return claim;
  }

  it('stop its other backups once there are n − q + 1', () => {
    const claim = afterReshare(recovery()).reject(1, 2, 2);
    expect(claim.outlook().b1).toBe(20);
    expect(claim.reject(6).outlook().b1).toBe('CLAIM_REJECTED');
    const statusOf = (name: string) => itemStatusOf(claim.derive(), claim.version(name), claim.story.now);
    expect(['a1', 'b1'].map(statusOf)).toEqual(['released', 'rejected']);
  });

  it('stop the take-over of a will', () => {
    const claim = on(36, afterReshare(withWill()));
    expect(willOf(claim).status).toBe('ready');
    expect(willOf(claim.reject(1, 2, 6))).toMatchObject({ status: 'expired', follows: false });
  });
});

describe('pauseLastsUntil', () => {
  const until = (claim: Claim) =>
    dayOf(pauseLastsUntil(claim.derive().state, claim.derive().versions, claim.story.now));

  it('is the first date of an unexpired item, and at most a week ahead', () => {
    const claim = pause(0, recovery());
    expect([1, 3, 10, 40].map((day) => until(on(day, claim)))).toEqual([8, 9, 9, 27]);
  });

  it('counts an opened item only if no other is left', () => {
    const claim = on(22, pause(0, recovery()));
    expect([until(claim.open('a1')), until(claim.open('b1'))]).toEqual([27, 9]);
  });

  it('leaves out a vetoed item', () => {
    expect(until(on(22, pause(0, recovery())).veto('a'))).toBe(27);
  });

  it('does not rely on a bounce that other guardians may not have recorded', () => {
    const claim = pause(1, inheritance());
    claim.story.bouncedAt.set('a', claim.story.now);
    expect(until(on(35, claim))).toBe(37);
    expect(until(pause(1, new Story().enrol('a').claim('inheritance').approve()))).toBe(8);
  });
});

describe('what the claimant is told', () => {
  const isDelayed = (claim: Claim) => isDelayedByPause(claim.derive().versions, claim.story.now);

  it('names a pause only while it holds back an approved, unvetoed item', () => {
    expect([26.5, 27].map((day) => isDelayed(on(day, pause(0, recovery()))))).toEqual([true, false]);
    const others = [recovery(), pause(0, recovery()).veto('a').veto('b'), pause(0, new Story().enrol('a').claim())];
    expect(others.map(isDelayed)).toEqual([false, false, false]);
  });

  it('adds the week to the federation’s delay only while that runs', () => {
    const state = { ...recovery().derive().state, delayEndsAt: DAY };
    const shown = [
      shownDelayEnd(state, true, DAY - 1),
      shownDelayEnd(state, true, DAY),
      shownDelayEnd(state, false, 0),
    ];
    expect(shown).toEqual([8 * DAY, DAY, DAY]);
  });
});
