import { describe, expect, it } from '@jest/globals';
import { DAY, START, Story } from '../story.fixture.js';
import { deletionsOf } from './deletions.js';

describe('a deletion on day 1, and a renewal that guardians have dropped', () => {
  it.each([
    ['is undone if its key renewed afterwards', 'second', 1, 0],
    ['stands if both are of the same moment', 'second', 0, 1],
    ['stands if the lost phone renewed afterwards', 'phone', 1, 1],
  ])('%s', (_, by, milliseconds, standing) => {
    const story = new Story().enrol('a').recover('a', 'second').wait(1).delete('a');
    story.now += milliseconds;
    const item = story.renew('a').erase('a2').wait(9).item('a');
    Object.assign(item.commits[1]!, { by });
    item.dropped = new Map([['a2', story.now]]);
    expect(deletionsOf(item, item.versions[0]!)).toHaveLength(standing);
  });
});

it.each([0, 1])('keeps a version deleted if somebody takes over a later one %i days after the deletion', (days) => {
  const story = new Story().enrol('a').wait(1).delete('a').wait(days).renew('a').recover('a', 'thief');
  expect(story.claim().version('a1').deletedAt).toBe(START + DAY);
});
