import { describe, expect, it } from '@jest/globals';
import { deriveOwners } from '../decision/owner/owner-state.js';
import { type Claim, type Story, willFor } from '../decision/story.fixture.js';
import { day, divorced, heir, report, robbed } from '../decision/theft/theft.fixture.js';
import { notifyingPolicies } from './plan-audience.js';

/** The numbers of the policies whose plans notify for the newest version, with `o` after those that reach only the owner. */
function notifying(story: Story, claim?: Claim): string {
  const viewer = { kind: 'inheritance', claimIds: claim === undefined ? [] : [claim.claimId] } as const;
  const { record, versions } = deriveOwners([...story.items.values()], viewer, story.now)[0]!.items[0]!;
  return notifyingPolicies(record, versions.at(-1)!.policies, story.now)
    .map(({ body, isForOwnerOnly }) => `${body.number}${isForOwnerOnly === true ? 'o' : ''}`)
    .join(' ');
}

describe('a covered plan', () => {
  it('notifies nobody once it is void, although the thief enrolled a version with it', () => {
    const story = divorced().renew('a', willFor('thief')).wait(39);
    const claim = heir(story).override('phone', day(20));
    expect(notifying(story.wait(89), claim)).toBe('1 2 3');
    expect(notifying(story.wait(1), claim)).toBe('1 2');
  });

  it('still warns the owner’s address of claims for which it is not void, since the report may be an impostor’s', () => {
    const claim = report(robbed());
    expect([notifying(claim.story.wait(6)), notifying(claim.story.wait(1))]).toEqual(['1 2 3', '1 2 3o']);
    expect(notifying(claim.revoke().story)).toBe('1 2 3');
  });

  it('notifies nobody once she has chosen', () => {
    const story = report(robbed()).story.wait(1).recover('a', 'new').choose('a', willFor('cara'));
    expect(notifying(story)).toBe('1 2 4');
  });

  it('does not reach the thief’s people through her recovery’s copy', () => {
    const story = report(robbed().recover('a', 'new').change('a', willFor('thief')).wait(35)).story.wait(7);
    expect(notifying(story)).toBe('1 2 3o 4o');
  });

  it('notifies if the date precedes every plan, and it is the first', () => {
    const story = divorced().wait(39);
    const claim = heir(story).override('phone', day(-1));
    expect(notifying(story.wait(90), claim)).toBe('1');
  });
});
