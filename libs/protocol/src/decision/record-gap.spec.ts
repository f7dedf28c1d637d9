import { describe, expect, it } from '@jest/globals';
import { LIMITS } from '../limits.js';
import { duringRecordGap } from './record-gap.js';
import { type Claim, DAY, START, Story } from './story.fixture.js';

/** An approved recovery, whose wait ends on day 1. */
const recovery = () => new Story().enrol('a').claim().approve();

/** The state of the claim's version some days later, as a working node and a paused one show it. */
function statesAfter(claim: Claim, days: number) {
  const { now } = claim.story.wait(days);
  const version = claim.version('a1');
  return { usual: version.state, paused: duringRecordGap(version, claim.derive().state, now).state };
}
const restartedOn = (day: number) => START + day * DAY + LIMITS.restartNoticeSeconds * 1000;

describe('a node that may have forgotten a veto', () => {
  it('shows a finished wait as running, until the earliest end that a restart would allow', () => {
    const { paused } = statesAfter(recovery(), 2);
    expect(paused).toMatchObject({ status: 'waiting', releasableAt: restartedOn(2), heldSince: START + DAY });
    expect(paused).not.toHaveProperty('heirs');
  });

  it('gives heirs the same date in their refusal', () => {
    expect(statesAfter(new Story().enrol('a').heirs(), 31).paused).toMatchObject({
      releasableAt: restartedOn(31),
      heirs: { refusal: { code: 'DELAY_NOT_OVER', details: { at: restartedOn(31) } } },
    });
  });

  it.each<[string, () => Claim, number, string]>([
    ['that is still waiting', recovery, 0.5, 'waiting'],
    ['that she has vetoed', () => recovery().veto('a'), 2, 'vetoed'],
    ['that it has released', () => recovery().open('a1'), 2, 'released'],
    ['whose claim has expired', recovery, 40, 'releasable'],
  ])('promises no new date for an item %s', (_, claim, days, status) => {
    const { usual, paused } = statesAfter(claim(), days);
    expect(paused.status).toBe(status);
    expect(paused).toEqual(usual);
  });
});
