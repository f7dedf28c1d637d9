import { describe, expect, it } from '@jest/globals';
import type { ItemRecord } from '../owner/records.js';
import { QUORUM, START, Story, type Unsigned } from '../story.fixture.js';
import { findAgreedLoss, matchesAgainst } from './recorded-losses.js';

/** Claim 1 installs the first key, claim 2 the second, and so on. Each key renews the backup. */
function passedTo(keys: readonly string[], guardiansOf: (key: string) => number[] = () => QUORUM): Story {
  const story = new Story().enrolByName('a');
  for (const key of keys) {
    const claim = story.wait(1).claim().approve().matchBackup('a', 'kit', guardiansOf(key), START);
    story.wait(1).recover('a', key, claim.claimId).renew('a');
  }
  return story;
}

const claimsAgainst = (item: ItemRecord, key: string) => [
  ...new Set(matchesAgainst(item, key).map(({ claimId }) => claimId)),
];

describe('a recorded loss', () => {
  it('needs a match', () => {
    expect(matchesAgainst(new Story().enrolByName('a').recover('a', 'new').item('a'), 'phone')).toEqual([]);
  });

  it.each([
    ['phone', ['claim 1', 'claim 2', 'claim 3']],
    ['second', ['claim 2', 'claim 3']],
    ['third', ['claim 3']],
    ['fourth', []],
    ['stranger', []],
  ])('counts only against the keys before its take-over: %s', (key, claimIds) => {
    expect(claimsAgainst(passedTo(['second', 'third', 'fourth']).item('a'), key)).toEqual(claimIds);
  });

  it('does not count against the key that it installed, although that had held the backup before', () => {
    expect(claimsAgainst(passedTo(['second', 'phone']).item('a'), 'phone')).toEqual(['claim 1']);
  });

  it('does not count if its claim took over only another backup', () => {
    const story = new Story().enrolByName('a');
    const { claimId } = story.claim().approve().matchBackup('a', 'kit', QUORUM, START);
    const history: Unsigned = { keyChanges: [{ backupId: 'b', claimId, from: 'phone', to: 'new' }] };
    expect(matchesAgainst({ ...story.item('a'), history }, 'phone')).toEqual([]);
  });

  it('counts under this name, although another claim took the backup over under another', () => {
    const item = { ...passedTo(['second', 'third']).item('a'), otherNames: new Set(['a2']) };
    expect(claimsAgainst(item, 'phone')).toEqual(['claim 1']);
  });

  it('is not agreed if t guardians reach the date only across two claims', () => {
    const story = passedTo(['second', 'third'], (key) => (key === 'second' ? [1, 2] : [3, 4]));
    expect(findAgreedLoss(story.item('a'), 'phone', story.membership.size)).toBeNull();
  });
});
