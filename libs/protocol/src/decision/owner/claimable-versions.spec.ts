import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import type { OverriddenKey } from '../votes/veto.js';
import { claimableVersions, type HeldVersion } from './claimable-versions.js';

const NOW = 1000;
const KEYS = ['a', 'b', 'c'];

/** Overrides that make void whatever a key has signed. */
const undated = (pairs: readonly (readonly [key: string, at: number])[]): ReadonlyMap<string, OverriddenKey> =>
  new Map(pairs.map(([key, effectiveAt]) => [key, { effectiveAt, since: null }]));
const versionsOf = fc
  .uniqueArray(fc.tuple(fc.integer({ min: 1, max: 40 }), fc.constantFrom(...KEYS)), {
    selector: ([number]) => number,
    minLength: 1,
    maxLength: 8,
  })
  .map((made) =>
    made.map(([backupVersion, madeBy]): HeldVersion => ({
      manifestId: `m${backupVersion}`,
      backupVersion,
      madeBy,
      committedAt: 1,
    })),
  );
const overridesOf = fc
  .array(fc.tuple(fc.constantFrom(...KEYS), fc.integer({ min: NOW - 5, max: NOW + 5 })))
  .map((pairs) => undated(pairs));
const numbersOf = (versions: readonly HeldVersion[]) => versions.map(({ backupVersion }) => backupVersion);

describe('when versions of a backup are claimed', () => {
  it.each<[string, number[], [key: string, at: number][]]>([
    ['only the newest', [3], []],
    ['only the newest while an override is not in effect', [3], [['b', NOW + 1]]],
    ['only the newest where another key was overridden', [3], [['a', NOW]]],
    ['also the version that the overridden key replaced', [3, 2], [['b', NOW]]],
    [
      'all versions when every replacing key was overridden',
      [3, 2, 1],
      [
        ['a', NOW],
        ['b', NOW - 1],
      ],
    ],
  ])('gives %s', (_, expected, overrides) => {
    const versions = [
      { manifestId: 'm1', backupVersion: 1, madeBy: 'a', committedAt: 1 },
      { manifestId: 'm3', backupVersion: 3, madeBy: 'b', committedAt: 3 },
      { manifestId: 'm2', backupVersion: 2, madeBy: 'a', committedAt: 2 },
    ];
    expect(numbersOf(claimableVersions(versions, undated(overrides), NOW))).toEqual(expected);
  });

  it('gives an empty list when there are no versions', () => {
    expect(claimableVersions([], undated([['a', 0]]), NOW)).toEqual([]);
  });

  it('always includes the newest, and an older one only if all newer ones are by overridden keys', async () => {
    await fc.assert(
      fc.property(versionsOf, overridesOf, (versions, overrides) => {
        const found = claimableVersions(versions, overrides, NOW);
        const isUndone = ({ madeBy }: HeldVersion) => (overrides.get(madeBy)?.effectiveAt ?? NOW + 1) <= NOW;
        const expected = versions.filter((version) =>
          versions.filter(({ backupVersion }) => backupVersion > version.backupVersion).every(isUndone),
        );
        expect(new Set(numbersOf(found))).toEqual(new Set(numbersOf(expected)));
        expect(found[0]?.backupVersion).toBe(Math.max(...numbersOf(versions)));
      }),
    );
  });

  it('only grows with more overrides or time, and does not depend on input order', async () => {
    await fc.assert(
      fc.property(versionsOf, overridesOf, fc.constantFrom(...KEYS), fc.nat(), (versions, overrides, key, later) => {
        const found = numbersOf(claimableVersions(versions, overrides, NOW));
        const withMore = new Map([...overrides, ...undated([[key, NOW]])]);
        for (const more of [
          claimableVersions(versions, withMore, NOW),
          claimableVersions(versions, overrides, NOW + later),
        ]) {
          expect(numbersOf(more).slice(0, found.length)).toEqual(found);
        }
        expect(numbersOf(claimableVersions(versions.toReversed(), overrides, NOW))).toEqual(found);
      }),
    );
  });

  it("gives the last version before the key's compromise when the override is dated", () => {
    const versions = [1, 2, 3].map((number) => {
      return { manifestId: `m${number}`, backupVersion: number, madeBy: 'a', committedAt: number * 10 };
    });
    const since = (at: number, effectiveAt = NOW) =>
      numbersOf(claimableVersions(versions, new Map([['a', { effectiveAt, since: at }]]), NOW));
    expect([since(30), since(29), since(10)]).toEqual([[3], [2], [1]]);
    expect(since(10, NOW + 1)).toEqual([3]);
    // A node that was offline received all of them after that date: a thief's version is better than none.
    expect(since(9)).toEqual([3, 2, 1]);
  });
});
