// @tier full
import { expect, it } from '@jest/globals';
import type { Work } from './meter.js';
import { play, TIMEOUT_MS } from './play.js';

const MAX_FACTOR = 12;
const COUNTS: readonly (keyof Work)[] = ['requests', 'bytes', 'deviceSignatures', 'nodeSignatures', 'queries'];

it.each(['growth-owner', 'growth-restore', 'growth-by-name', 'growth-wills', 'growth-heirs'] as const)(
  'does at most twelve times the work for ten times the items, in every operation of %s',
  (scene) => {
    const operations = play(scene);
    const excesses = operations.flatMap(({ name, few, many }) =>
      COUNTS.filter((count) => many[count] > MAX_FACTOR * few[count]).map(
        (count) => `${name}: ${count} rise from ${few[count]} to ${many[count]}`,
      ),
    );
    expect(excesses).toEqual([]);
    // A meter that counts nothing would pass.
    for (const count of COUNTS) expect(operations.some(({ few, many }) => many[count] > few[count])).toBe(true);
  },
  TIMEOUT_MS,
);
