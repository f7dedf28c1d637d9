import { describe, expect, it } from '@jest/globals';
import { Story } from '../story.fixture.js';
import { isVoidedByOverride } from '../votes/veto.js';
import { clearedAt, covers, isSuspect, type KeyOverride } from './overrides.js';
import { overridesUnderName } from './reach.js';
import { day, divorced, report } from './theft.fixture.js';

/** A report that her phone has been stolen since day 20. */
const reported = (signedOn: number, endedOn: number | null): KeyOverride => ({
  ownerKey: 'phone',
  kind: 'recovery',
  claimId: 'hers',
  since: day(20),
  signedAt: day(signedOn),
  effectiveAt: day(signedOn + 7),
  endedAt: endedOn === null ? null : day(endedOn),
});

describe('a revocation', () => {
  it.each([
    [day(40) - 1, day(40)],
    [day(40), day(40)],
    [day(40) + 1, null],
  ])('frees only an act that guardians had accepted by then (%i)', (acceptedAt, expected) => {
    expect(clearedAt({ reports: [reported(30, 40)], permissions: [] }, 'phone', acceptedAt)).toBe(expected);
  });

  it.each([
    [39, null],
    [40, null],
    [41, day(40)],
  ])('on day 40 frees an act only if a second report, of day %i, leaves a gap', (signedOn, expected) => {
    const reports = [reported(30, 40), reported(signedOn, null)];
    expect(clearedAt({ reports, permissions: [] }, 'phone', day(25))).toBe(expected);
  });
});

it.each([0, day(25)])('an undated override voids an act of any time, such as %i', (acceptedAt) => {
  const undated = { ...reported(30, null), claimId: null, since: null };
  expect(covers(undated, 'phone', acceptedAt)).toBe(true);
  expect(isVoidedByOverride(undated, acceptedAt, day(37))).toBe(true);
});

describe('a report', () => {
  it('belongs to no name through an item that its key never held', () => {
    const story = new Story().enrol('a').wait(30);
    story.claim().approve().override('stranger', day(20));
    expect(story.item('a').overrides).toHaveLength(1);
    expect(overridesUnderName([story.item('a')])).toEqual([]);
  });

  it.each([
    ['passes to the key that opened the thief’s version under his name', 'a2', true],
    ['spares the key that opened her own version beside his', 'a1', false],
  ])('%s', (_, manifestId, isCovered) => {
    const story = divorced().renew('a').wait(5);
    const item = story.item('a');
    item.otherNames = new Set(['a2']);
    item.takeOvers.push({ claimId: 'later', manifestId, ...story.act('a', 'new') });
    item.ownerKey = 'new';
    report(story);
    expect(isSuspect(story.seenBy()[0]!, 'new', story.now)).toBe(isCovered);
  });
});
