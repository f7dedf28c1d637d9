import { expect, it } from '@jest/globals';
import { BEGINNINGS, checkAll, historiesOf } from './histories.fixture.js';

it.each(BEGINNINGS.map(([kind, beginning]) => [beginning.length === 0 ? 6 : 4, kind, beginning] as const))(
  'keeps promises 1 to 5 in every history of up to %i events of a %s claim after %j',
  (depth, kind, beginning) => {
    const { count, failures } = checkAll(historiesOf(kind, beginning, depth));
    expect(failures).toEqual([]);
    expect(count).toBeGreaterThan(8 ** depth);
  },
  1_800_000,
);
