/** Programs written against a release keep working: nothing of its recorded surface may be removed. */
import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { ROOT } from '#scripts/processes.mjs';
import {
  EARLY_RELEASE,
  findBrokenExports,
  listReleases,
  LISTS,
  readLists,
  readRecordedList,
  recordSurface,
  type Lists,
} from './surface/snapshot.js';

jest.setTimeout(600_000);

let current: Lists;
beforeAll(async () => {
  current = await readLists(ROOT);
});

const removedFrom = (release: string, list: keyof Lists): string[] => {
  const present = new Set(current[list]);
  return readRecordedList(release, list).filter((line) => !present.has(line));
};

describe('when releases are recorded', () => {
  it('keeps the first release', () => {
    expect(listReleases()).toContain('ef02b19f');
  });

  it('never writes over a record, or outside the folder of records', async () => {
    await expect(recordSurface(ROOT, 'ef02b19f')).rejects.toThrow('already recorded');
    await expect(recordSurface(ROOT, '../ef02b19f')).rejects.toThrow('not a release name');
  });
});

describe.each(listReleases().filter((name) => name !== EARLY_RELEASE))('the public surface of %s', (release) => {
  it('has lost no export, and no signature has changed incompatibly', () => {
    const broken = findBrokenExports(release);
    expect(broken.flatMap(({ entry, name, breaks }) => breaks.map((each) => `${entry} ${name}${each}`))).toEqual([]);
  });

  it.each([...LISTS])('has lost no line of %s.txt', (list) => {
    expect(removedFrom(release, list)).toEqual([]);
  });
});
