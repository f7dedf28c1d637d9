// @tier ci
import { describe, expect, it } from '@jest/globals';
import { isDeepStrictEqual } from 'node:util';
import { History } from './histories.fixture.js';
import { ALL_EVENTS, BEGINNINGS, keepsPromises, PROPERTIES, search, type Check } from './history-search.fixture.js';

describe.each(BEGINNINGS)('every short history of a %s claim after %j', (kind, beginning) => {
  const equalsReplay: Check = ({ history, events }) => {
    const recordsOf = ({ story, claim }: History) => [story.now, story.items, story.releases, claim.record];
    return isDeepStrictEqual(recordsOf(history), recordsOf(new History(kind, [...beginning, ...events])))
      ? []
      : ['differs'];
  };

  it.each<[string, Check]>([
    ['keeps promises 1 to 5', keepsPromises],
    ['has the same records as when it is played from the start', equalsReplay],
    ...PROPERTIES,
  ])('%s', (_, check) => {
    const depth = check === keepsPromises ? 3 : 2;
    const { count, failures } = search(new History(kind, beginning), ALL_EVENTS, depth, check);
    expect(failures).toEqual([]);
    expect(count).toBeGreaterThan(8 ** depth);
  });
});
