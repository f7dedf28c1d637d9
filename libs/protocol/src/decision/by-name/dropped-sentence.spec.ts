import { describe, expect, it } from '@jest/globals';
import type { Opening } from '../owner/fresh-start.js';
import { deriveOwners } from '../owner/owner-state.js';
import { DAY, START, Story, type Unsigned, willFor } from '../story.fixture.js';
import type { ClaimKind } from '../votes/claim-rules.js';
import { findKeepingDrop, findPendingDrop } from './dropped-sentence.js';

type Lock = 'sentence' | 'name';

function renewed(story: Story, lock: Lock, paths?: object): Story {
  if (lock === 'name') story.byName.add('a');
  else story.byName.delete('a');
  return story.wait(1).renew('a', paths);
}

/** Version 1 is from day 0, version 2 from day 1, and so on. */
function lockedBy(first: Lock, ...later: Lock[]): Story {
  const story = first === 'name' ? new Story().enrolByName('a') : new Story().enrol('a', 'phone', { recovery: {} });
  return later.reduce((each, lock) => renewed(each, lock), story);
}

function withLost(story: Story, manifestId: string): Story {
  story.item('a').dropped = new Map([[manifestId, story.now]]);
  return story;
}

function subjectOf(story: Story, id: string, kind: ClaimKind = 'recovery') {
  const item = deriveOwners([story.item('a')], { kind }, story.now)[0]!.items[0]!;
  return [item, item.versions.find(({ manifestId }) => manifestId === id)!, { kind, openedAt: story.now }] as const;
}

function pending(story: Story, id: string, kind?: ClaimKind) {
  const drop = findPendingDrop(...subjectOf(story, id, kind));
  return drop && { earlier: drop.earlier.manifestId, untilDay: (drop.endsAt - START) / DAY };
}

const isKept = (story: Story, id: string, openings: readonly Opening[] = []) =>
  findKeepingDrop(...subjectOf(story, id), openings) !== null;

describe('the delay after a dropped sentence', () => {
  it('runs from the first version without it, in whatever order the versions arrived', () => {
    const story = lockedBy('sentence', 'name', 'name');
    story.item('a').versions.reverse();
    expect(pending(story, 'a3')).toEqual({ earlier: 'a1', untilDay: 8 });
  });

  it('does not apply to a version from before the sentence', () => {
    const story = lockedBy('name', 'sentence', 'name');
    expect([pending(story, 'a1'), pending(story, 'a3')]).toEqual([null, { earlier: 'a2', untilDay: 9 }]);
  });

  it('does not apply if guardians have lost the version with the sentence', () => {
    expect(pending(renewed(withLost(lockedBy('name', 'sentence'), 'a2'), 'name'), 'a3')).toBeNull();
  });

  it('does not apply if a reported thief had added the sentence', () => {
    const story = lockedBy('name', 'sentence');
    story
      .claim()
      .approve()
      .override('phone', START + DAY / 2);
    expect(pending(renewed(story.wait(1).recover('a', 'new'), 'name'), 'a3')).toBeNull();
  });

  it('applies if a reported thief has dropped hers', () => {
    const story = lockedBy('sentence', 'name');
    story
      .claim()
      .approve()
      .override('phone', START + DAY / 2);
    expect(pending(story, 'a2')).toEqual({ earlier: 'a1', untilDay: 8 });
  });

  it('applies to her recovery, but not to heirs who needed no words before either', () => {
    const story = new Story().enrol('a');
    const { versions } = story.item('a');
    const paths: Unsigned = { recovery: { unlock: 'memorable' }, inheritance: { unlock: 'quorum' } };
    versions.push({ ...versions.pop()!, paths });
    renewed(story, 'name');
    expect([pending(story, 'a2'), pending(story, 'a2', 'inheritance')]).toEqual([{ earlier: 'a1', untilDay: 8 }, null]);
  });

  it('applies to heirs whose path is new', () => {
    const story = renewed(lockedBy('sentence'), 'name', willFor());
    expect(pending(story, 'a2', 'inheritance')).toEqual({ earlier: 'a1', untilDay: 31 });
  });
});

describe('the version that a claim can open meanwhile', () => {
  it('is the last one with words, and none since', () => {
    const story = lockedBy('sentence', 'sentence', 'name', 'name');
    expect(['a1', 'a2', 'a3'].filter((id) => isKept(story, id))).toEqual(['a2']);
  });

  it('is the one before, if guardians have lost the last one with words', () => {
    expect(isKept(renewed(withLost(lockedBy('sentence', 'sentence'), 'a2'), 'name'), 'a1')).toBe(true);
  });

  it.each([
    [-1, false],
    [0, true],
    [1, true],
  ])('is closed only to a claim that had opened something before the renewal: %i ms from it', (ms, expected) => {
    const opening = { claimId: 'claim', manifestId: 'a1', at: START + DAY + ms, isReleased: true };
    expect(isKept(lockedBy('sentence', 'name').wait(1), 'a1', [opening])).toBe(expected);
  });
});
