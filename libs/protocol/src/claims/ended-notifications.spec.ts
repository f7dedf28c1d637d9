import { describe, expect, it } from '@jest/globals';
import { type Claim, START, Story, willFor } from '../decision/story.fixture.js';
import { dueClaimNotifications } from './notifications.js';

function endedFor(claim: Claim, days = 0) {
  const { now } = claim.story.wait(days);
  const { state, versions: backups } = claim.derive();
  const facts = { ...state, kind: claim.kind, isHeard: true, admittedAt: START, backups, now };
  return dueClaimNotifications(facts).flatMap(({ event, backupId }) => (event === 'ended' ? [backupId] : []));
}

describe('when a claim ends for one of an owner’s items', () => {
  const story = () =>
    new Story()
      .enrol('a')
      .enrol('w', 'phone', willFor('notary', { waitingSeconds: 200 * 86_400 }))
      .enrol('x', 'stranger');

  it('tells a namesake, but not her while it can open her will or after it has', () => {
    const claim = story().heirs();
    expect(endedFor(claim, 201)).toEqual(['x']);
    expect(endedFor(claim.open('w1'))).toEqual(['x']);
  });

  it('confirms a veto of all that is left', () => {
    expect(endedFor(story().heirs().veto('a'))).toEqual(['a', 'w']);
    expect(endedFor(story().heirs().open('a1').veto('a'))).toEqual(['w']);
  });

  it('does not confirm a lost key’s veto, which misses her recovered backup', () => {
    expect(endedFor(story().recover('a', 'second').wait(1).heirs().veto('w'))).toEqual([]);
  });
});
