import { describe, expect, it } from '@jest/globals';
import { erasureDueAt, isKeptByClaim, keptTogether, neededSuccessors } from './erasure.js';
import { isCoveredBy } from './owner/deletions.js';
import { newestPolicyOf } from './owner/standing-policies.js';
import { occupiesVersionSlot } from './owner/version-rules.js';
import { DAY, START, Story, willFor, type Claim } from './story.fixture.js';

const PLAIN = { recovery: {} };
const backup = (paths: object = PLAIN) => new Story().enrol('a', 'phone', paths).wait(1);

describe('the end of retention', () => {
  const daysOf = (story: Story) => {
    const item = story.item('a');
    return item.versions.map((version) => erasureDueAt(item, version)).map((at) => at && (at - START) / DAY);
  };

  it.each<[string, (story: Story) => Story, (number | null)[]]>([
    ['an uncommitted renewal', (story) => story.stage('a', PLAIN), [null]],
    ['two renewals', (story) => story.renew('a').wait(2).renew('a'), [121, 123, null]],
    ['a renewal and a deletion', (story) => story.renew('a').wait(2).delete('a'), [121, 123]],
    ['a deletion and a renewal', (story) => story.delete('a').wait(2).renew('a'), [121, null]],
    ['a former key’s renewal and deletion', (story) => story.renew('a').delete('a').recover('a', 'new'), [null, null]],
    ['a recovery’s rotation', (story) => story.renew('a').wait(2).recover('a', 'new').renew('a'), [123, 123, null]],
  ])('is 120 days after the key in force ended a version, given %s', (_, act, days) => {
    expect(daysOf(act(backup()))).toEqual(days);
  });

  it.each([
    ['a will', willFor()],
    ['a damaged manifest', {}],
  ])('is 120 days after %s was replaced', (_, paths) => {
    expect(daysOf(backup(paths).renew('a', PLAIN))).toEqual([121, null]);
  });
});

it('keeps a version that a recovery opened for as long as an earlier one, and no other', () => {
  const item = backup().renew('a').renew('a').recover('a', 'new').renew('a').item('a');
  const together = item.versions.map((version) => keptTogether(item, version).map(({ manifestId }) => manifestId));
  expect(together).toEqual([['a1'], ['a2'], ['a3', 'a1', 'a2'], ['a4']]);
});

describe('the successors that guardians must hold before an erasure', () => {
  const neededIn = (story: Story, at = 0) =>
    neededSuccessors(story.item('a'), story.item('a').versions[at]!, story.now);

  it('are all later commits, held here or not', () => {
    expect(neededIn(backup().renew('a').renew('a').renew('a').erase('a3').wait(400), 1)).toEqual(['a3', 'a4']);
  });

  it('are none 120 days after her first deletion', () => {
    const story = backup().renew('a').erase('a2').wait(50).delete('a').wait(119).delete('a');
    expect([neededIn(story), neededIn(story.wait(1))]).toEqual([['a2'], []]);
  });

  it('remain while a later version is retained for heirs', () => {
    const story = backup().renew('a').renew('a', willFor()).delete('a');
    expect([neededIn(story.wait(119)), neededIn(story.wait(1))]).toEqual([['a2', 'a3'], []]);
  });

  it('are none for a deleted version, despite an earlier will and a later enrolment', () => {
    expect(neededIn(backup(willFor()).renew('a', PLAIN).delete('a').wait(1).renew('a').wait(119), 1)).toEqual([]);
  });
});

describe('an item’s versions', () => {
  const isKeptBy = (claim: Claim, now = claim.story.now) => isKeptByClaim(claim.record, claim.derive().state, now);

  it.each<[string, string[], (claim: Claim) => unknown]>([
    ['no vote', ['recovery'], () => null],
    ['an approval beside a rejection', ['recovery', 'inheritance'], (claim) => claim.approve([1]).reject(2)],
    ['a withdrawn approval', ['recovery'], (claim) => claim.approve([1]).reject(1)],
    ['a veto, which may be a thief’s', ['recovery', 'inheritance'], (claim) => claim.approve().veto('b')],
    ['closing rejections alone', [], (claim) => claim.reject(2, 3, 4)],
    ['an approval and closing rejections', ['recovery'], (claim) => claim.approve([1]).reject(2, 3, 4)],
    ['a withdrawal alone', [], (claim) => (claim.changes = { isWithdrawn: true })],
    [
      'approvals and a withdrawal',
      ['recovery', 'inheritance'],
      (claim) => (claim.approve().changes = { isWithdrawn: true }),
    ],
  ])('are kept after %s by claims for %j', (_, kinds, act) => {
    const story = backup().enrol('b');
    const claims = [story.claim('recovery'), story.claim('inheritance')];
    for (const claim of claims) act(claim);
    expect(claims.filter((claim) => isKeptBy(claim)).map(({ kind }) => kind)).toEqual(kinds);
  });

  it('are kept until a claim expires by the agreed time, even if this node’s clock is ahead', () => {
    const claim = backup().claim();
    claim.story.wait(40);
    expect([30, 31].map((day) => isKeptBy(claim, START + day * DAY))).toEqual([true, false]);
  });

  it('are covered by a deletion signed since their commit, or since their arrival if the commit is missing', () => {
    const item = backup().item('a');
    const late = { ...item.versions[0]!, committedAt: START + 2 };
    const covering = () =>
      [-1, 0, 2].filter((offset) => isCoveredBy(item, late, { issuedAt: START + offset, receivedAt: START + DAY }));
    expect(covering()).toEqual([0, 2]);
    item.commits = [];
    expect(covering()).toEqual([2]);
  });
});

describe('the newest policy of a version', () => {
  const item = backup().change('a', PLAIN).renew('a').stage('a', PLAIN).item('a');

  it('is its own or a later change, and never that of another renewal', () => {
    expect(item.versions.map((version) => newestPolicyOf(item, version, { id: 'cached', number: 9 }).number)).toEqual([
      2, 3,
    ]);
  });

  it('is the assumed one for a staged version, unless a change has a higher number', () => {
    expect([1, 2].map((number) => newestPolicyOf(item, undefined, { id: 'own', number }).id)).toEqual([
      'a policy 2',
      'own',
    ]);
  });
});

it('frees the version slot of a replaced will after a week, although it is retained', () => {
  const item = backup(willFor()).renew('a').item('a');
  const will = item.versions[0]!;
  expect([7, 8].map((day) => occupiesVersionSlot(erasureDueAt(item, will), will, START + day * DAY))).toEqual([
    true,
    false,
  ]);
});
