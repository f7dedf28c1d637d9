import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import { isDeletionRisky, type OldFilesFacts, planLeaving, planOldFiles } from './old-files.js';
import { findSurvival, isMissingAt, type ReportedCopy, withoutRedundantCopies } from './survival.js';

const DAY = 86_400_000;
const size = FederationSize.of(5, 3, 4);
const epochOf = (epoch: number, indexes: number[]) => ({ epoch, size, guardians: indexes.map((index) => ({ index })) });
const EPOCHS = [epochOf(1, [1, 2, 3, 4, 5]), epochOf(2, [1, 2, 3, 4, 6])] as const;
const copy = (upTo: number | null, epoch = 1, from: number | null = null) => ({ epoch, at: upTo ?? 0, from, upTo });
const byIndex = (copies: ReportedCopy[][]) => new Map(copies.map((each, at) => [at + 1, each]));
const survivalOf = (...copies: ReportedCopy[][]) => findSurvival(EPOCHS, byIndex(copies), 100);

describe('findSurvival', () => {
  it('gives the t-th date for opening, and the q-th for restoring', () => {
    const three = [[copy(40)], [copy(20)], [copy(30)]];
    expect(survivalOf(...three)).toEqual({ before: 20, epoch: 1, restorableBefore: null });
    expect(survivalOf(...three, [copy(10)])).toEqual({ before: 20, epoch: 1, restorableBefore: 10 });
  });

  it.each([
    ['t − 1 copies', [[copy(9)], [copy(9)]]],
    ['several copies of one guardian', [[copy(9), copy(8), copy(7)], [copy(9)]]],
    ['two copies each of two epochs', [[copy(9)], [copy(9)], [copy(20, 2)], [copy(20, 2)]]],
    ['a copy of an epoch that its guardian was not in', [[copy(9, 2)], [copy(9, 2)], [], [], [copy(9, 2)]]],
    ['an epoch outside the chain', [[copy(9, 3)], [copy(9, 3)], [copy(9, 3)]]],
    ['a copy without a date', [[copy(9)], [copy(9)], [copy(null)]]],
    ['a copy that lacks the version which the older ones hold', [[copy(9)], [copy(9)], [copy(30, 1, 20)]]],
  ])('finds nothing with %s', (_, copies) => {
    expect(survivalOf(...copies)).toBeNull();
  });

  it('uses the earlier epoch until t copies of the next exist', () => {
    const both = [copy(20, 2), copy(9)];
    expect(survivalOf(both, both, [copy(9)])).toMatchObject({ before: 9, epoch: 1 });
    expect(survivalOf(both, both, both, [copy(8)])).toEqual({ before: 20, epoch: 2, restorableBefore: 8 });
  });

  it('gives no date in the future', () => {
    expect(survivalOf([copy(500)], [copy(500)], [copy(500)])?.before).toBe(100);
  });

  it('gives the same answer without redundant copies', async () => {
    const time = fc.option(fc.nat(20), { freq: 3 });
    const copies = fc.array(fc.record({ epoch: fc.constantFrom(1, 2), at: fc.nat(20), from: time, upTo: time }));
    let shortened = 0;
    await fc.assert(
      fc.property(fc.array(copies, { minLength: 6, maxLength: 6 }), (all) => {
        const fewer = all.map(withoutRedundantCopies);
        expect(survivalOf(...fewer)).toEqual(survivalOf(...all));
        if (survivalOf(...all) !== null && fewer.flat().length < all.flat().length) shortened += 1;
      }),
      { seed: 1 },
    );
    expect(shortened).toBeGreaterThan(10);
  });
});

describe('isMissingAt guardian 1', () => {
  it.each([
    [false, [2], [], true],
    [true, [], [], true],
    [false, [2], [3], true],
    [false, [2], [3, 4], false],
    [false, [2], [1], false],
    [true, [1], [], false],
    [false, [], [], false],
  ])('in force there: %s, held by %j, retired by %j: %s', (isLiveHere, held, retired, expected) => {
    const [holders, retiredBy] = [held.map(parseGuardianIndex), retired.map(parseGuardianIndex)];
    expect(isMissingAt(parseGuardianIndex(1), size, { manifestId: 'a', isLiveHere, holders, retiredBy })).toBe(
      expected,
    );
  });
});

const RESHARE = { at: 0, isAfterTheft: false, leftBehind: 0 };

describe('planOldFiles', () => {
  const planWith = (copies: number, facts: Partial<OldFilesFacts> = {}) => {
    const reported = new Map([1, 2, 3, 4, 6].map((index, at) => [index, [copy(at < copies ? 9 : null, 2), copy(5)]]));
    return planOldFiles({
      current: EPOCHS[1],
      reported,
      reshares: [RESHARE],
      hasUnrecorded: false,
      now: DAY,
      ...facts,
    });
  };

  it.each([
    [5, true, 'restorable', false, []],
    [4, false, 'restorable', false, [6]],
    [3, false, 'emergency-only', true, [4, 6]],
    [2, false, 'nothing', true, [3, 4, 6]],
  ])('with %i of 5 new copies deletes unasked: %s', (copies, isAutomatic, afterwards, isRisky, waitingFor) => {
    expect(planWith(copies)).toMatchObject({ isAutomatic, isOffered: false, afterwards, waitingFor });
    expect(isDeletionRisky(planWith(copies))).toBe(isRisky);
  });

  it('offers the deletion after seven days, or at once after a theft, whatever reshare follows', () => {
    const offer = { isOffered: true, isAutomatic: false };
    expect(planWith(0, { now: 7 * DAY - 1 }).isOffered).toBe(false);
    expect(planWith(0, { now: 7 * DAY, reshares: [RESHARE, { ...RESHARE, at: 6 * DAY }] })).toMatchObject(offer);
    expect(planWith(0, { reshares: [{ ...RESHARE, isAfterTheft: true }, RESHARE] })).toMatchObject(offer);
  });

  it('leaves it to the admin, at once, if one of the new copies is a download', () => {
    const reported = new Map([1, 2, 3, 4, 6].map((index) => [index, [{ ...copy(9, 2), isDownload: index === 6 }]]));
    const plan = planWith(5, { reported });
    expect(plan).toMatchObject({ isAutomatic: false, isOffered: true, afterwards: 'restorable', waitingFor: [] });
  });

  it('leaves it to the admin if a reshare left backups behind', () => {
    const plan = planWith(5, { reshares: [{ ...RESHARE, leftBehind: 2 }, RESHARE] });
    expect(plan).toMatchObject({ isAutomatic: false, isOffered: true, leftBehind: 2 });
    expect(isDeletionRisky(plan)).toBe(true);
  });
});

describe('planLeaving', () => {
  it.each([
    [364, false, false, false, 'keep-running'],
    [365, false, true, true, 'await-erasure'],
    [365, false, false, true, 'delete-files'],
    [365, false, false, false, 'shut-down'],
    [0, true, false, false, 'shut-down'],
  ])('on day %i (theft %s, keys %s, files %s) says %s', (day, isAfterTheft, hasKeys, hasFiles, step) => {
    expect(planLeaving({ ...RESHARE, isAfterTheft }, { hasKeys, hasFiles, now: day * DAY }).step).toBe(step);
  });
});
