import { describe, expect, it } from '@jest/globals';
import { DAY, START, Story, willFor, type Unsigned } from '../story.fixture.js';
import { findFallback, replacingCommits } from './lost-renewals.js';

const DROPPED_AT = START + 10 * DAY;

function dropping(story: Story, ...manifestIds: string[]) {
  return { ...story.item('a'), dropped: new Map(manifestIds.map((id) => [id, DROPPED_AT])) };
}

describe('when guardians have dropped the second of three versions', () => {
  const record = () => dropping(new Story().enrol('a').wait(1).renew('a').wait(1).renew('a', { recovery: {} }), 'a2');

  it('only the other commits replace earlier versions', () => {
    expect(replacingCommits(record()).map(({ manifestId }) => manifestId)).toEqual(['a1', 'a3']);
  });

  it('that bears only on the version before it, and closes no path that the dropped one had', () => {
    const item = record();
    expect(item.versions.map((version) => findFallback(item, version))).toMatchObject([
      { since: DROPPED_AT, closedPaths: [], lacksPolicy: false },
      null,
      null,
    ]);
  });
});

describe('when guardians have dropped the renewals with policies 2 and 4', () => {
  function dropped() {
    const story = new Story().enrol('a').wait(1).renew('a').wait(1).change('a', willFor()).wait(1).renew('a');
    const item = dropping(story, 'a2', 'a3');
    return { item, fallback: findFallback(item, item.versions[0]!)! };
  }

  it.each([
    ['from before both was not signed for them', 1, START, false],
    ['with the number of the first, from another device, was signed for them', 2, START + DAY, true],
    ['between the two was signed for them', 3, START + 2 * DAY, true],
    ['at the moment of the drop was signed for them', 5, DROPPED_AT, true],
    ['after the drop is her new word', 5, DROPPED_AT + 1, false],
  ])('a change of conditions %s', (_, number, notBefore, isForDropped) => {
    const { item, fallback } = dropped();
    const change = item.policies[2]!;
    const body: Unsigned = { ...change.body, number };
    expect(fallback.isForDropped({ ...change, body, notBefore })).toBe(isForDropped);
  });
});
