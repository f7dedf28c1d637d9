// @tier ci
import { expect, it } from '@jest/globals';
import { runInVirtualTime, TIMEOUT_MS } from '../simulation/simulate.js';

it.each([
  ['every history of one event and 250 seeded ones, where no accepted risk grows', ['--quick']],
  ['a seeded history on nodes', ['--nodes', '--seed', '1', '--histories', '1']],
])(
  'keeps the seven properties in %s',
  (_, args) => {
    const { status, output } = runInVirtualTime('theft', args);
    expect(status === 0 ? '' : output).toBe('');
    // Histories in which nobody gets a secret would pass too.
    expect(output).toMatch(/[1-9]\d* secrets that reached the rightful person/);
  },
  TIMEOUT_MS,
);
