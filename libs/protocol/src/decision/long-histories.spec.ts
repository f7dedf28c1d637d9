// @tier full
import { describe, expect, it } from '@jest/globals';
import { History } from './histories.fixture.js';
import {
  ALL_EVENTS,
  BEGINNINGS,
  keepsPromises,
  MAIN_EVENTS,
  PROPERTIES,
  search,
  type Check,
} from './history-search.fixture.js';

const TIMEOUT_MS = 1_800_000;

describe.each(['recovery', 'inheritance'] as const)('every history of a new %s claim', (kind) => {
  it(
    'keeps promises 1 to 5 through six main events',
    () => {
      const { count, failures } = search(new History(kind), MAIN_EVENTS, 6, keepsPromises);
      expect(failures).toEqual([]);
      expect(count).toBeGreaterThan(7 ** 6);
    },
    TIMEOUT_MS,
  );

  it(
    'has every property through four main events',
    () => {
      const hasAll: Check = (visit) =>
        PROPERTIES.flatMap(([title, check]) => check(visit).map((failure) => `${title}: ${failure}`));
      const { count, failures } = search(new History(kind), MAIN_EVENTS, 4, hasAll);
      expect(failures).toEqual([]);
      expect(count).toBeGreaterThan(7 ** 4);
    },
    TIMEOUT_MS,
  );
});

it.each(BEGINNINGS)(
  'keeps promises 1 to 5 through any four events of a %s claim after %j',
  (kind, beginning) => {
    const { count, failures } = search(new History(kind, beginning), ALL_EVENTS, 4, keepsPromises);
    expect(failures).toEqual([]);
    expect(count).toBeGreaterThan(10 ** 4);
  },
  TIMEOUT_MS,
);
