import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../membership/federation-size.js';
import { closedAt, closingActsOf, erasureQuorum, isEvidence } from './erasure.js';
import { isCoveredBy } from './owner/deletions.js';
import { newestPolicyOf } from './owner/standing-policies.js';
import { DAY, START, Story, type Unsigned } from './story.fixture.js';

const PLAIN = { recovery: {} };
const backup = (paths: object = PLAIN) => new Story().enrol('a', 'phone', paths).wait(1);

describe('a version is closed', () => {
  const daysOf = (story: Story) => {
    const item = story.item('a');
    return item.versions.map((version) => closedAt(item, version)).map((at) => at && (at - START) / DAY);
  };

  it.each<[string, (story: Story) => Story, (number | null)[]]>([
    ['an uncommitted renewal', (story) => story.stage('a', PLAIN), [null]],
    ['two renewals', (story) => story.renew('a').wait(2).renew('a'), [1, 3, null]],
    ['a renewal and a deletion', (story) => story.renew('a').wait(2).delete('a'), [1, 3]],
    ['a deletion and a renewal', (story) => story.delete('a').wait(2).renew('a'), [1, null]],
    ['a former key’s renewal and deletion', (story) => story.renew('a').delete('a').recover('a', 'new'), [null, null]],
    ['a recovery’s rotation', (story) => story.renew('a').wait(2).recover('a', 'new').renew('a'), [3, 3, null]],
  ])('once the key in force has replaced or deleted it, given %s', (_, act, days) => {
    expect(daysOf(act(backup()))).toEqual(days);
  });
});

describe('guardians agree to an erasure', () => {
  const actsOf = (story: Story) => {
    const item = story.item('a');
    const named = <Act>(acts: readonly Act[], kind: string) =>
      acts.map((act, at) => ({ ...act, id: `${kind} ${at + 1}` }));
    const record = { ...item, commits: named(item.commits, 'commit'), deletions: named(item.deletions, 'deletion') };
    return closingActsOf(record, item.versions[0]!);
  };
  const sign = (story: Story, guardians: number[], closedBy = 'deletion 1', manifestIds = ['a1']): Unsigned[] =>
    guardians.map((index) => ({ manifestIds, closedBy, by: story.by(index) }));
  const quorumOf = (story: Story, signatures: Unsigned[]) =>
    erasureQuorum(signatures, 'a1', actsOf(story), story.membership);

  it('with q distinct signatures that name the version', () => {
    const story = backup().delete('a');
    const others = [
      ...sign(story, [1, 2, 2]),
      ...sign(story, [3], 'deletion 1', ['a2']),
      ...sign(story, [3], 'commit 1'),
    ];
    expect(quorumOf(story, others)).toEqual({ signedBy: [1, 2], isAgreed: false });
    expect(quorumOf(story, [...others, ...sign(story, [4])])).toEqual({ signedBy: [1, 2, 4], isAgreed: true });
  });

  it('within one config, and a later one changes nothing about that', () => {
    const story = backup().delete('a');
    const [two, three] = [sign(story, [1, 2]), sign(story, [1, 2, 3])];
    story.reshare();
    expect(quorumOf(story, [...two, ...sign(story, [3, 4])])).toEqual({ signedBy: [3, 4], isAgreed: false });
    expect(quorumOf(story, three).isAgreed).toBe(true);
  });

  it('by the q of the config in which they signed, even if it has fallen since', () => {
    const story = backup().delete('a');
    const signatures = sign(story, [1, 2]);
    const current: Unsigned = { id: 'smaller', size: FederationSize.defaults(3) };
    const membership: Unsigned = { current, chain: [...story.membership.chain, { config: current }] };
    expect(current.size.approvalThreshold).toBe(2);
    expect(erasureQuorum(signatures, 'a1', actsOf(story), membership)).toEqual({ signedBy: [], isAgreed: false });
  });

  it.each<[string, (story: Story) => Story]>([
    ['a renewal', (story) => story.renew('a')],
    ['a take-over', (story) => story.recover('a', 'new')],
  ])('only until %s undoes the deletion, even if the key deletes again', (_, undo) => {
    const story = backup().delete('a').wait(1);
    const signatures = sign(story, [1, 2, 3]);
    expect(quorumOf(undo(story).wait(1).delete('a'), signatures)).toEqual({ signedBy: [], isAgreed: false });
  });

  it('only until the renewal that they named is dropped', () => {
    const story = backup().renew('a').wait(1).delete('a');
    const signatures = sign(story, [1, 2, 3], 'commit 2');
    expect(actsOf(story).map(({ successor }) => successor?.manifestId)).toEqual([undefined, 'a2']);
    expect(quorumOf(story, signatures).isAgreed).toBe(true);
    story.item('a').dropped = new Map([['a2', story.now]]);
    expect(quorumOf(story, signatures).isAgreed).toBe(false);
  });
});

describe('later guardians need', () => {
  const neededIn = (story: Story, isEarlierKept = false) => {
    const item = story.item('a');
    const earlier = (at: number) => (isEarlierKept ? item.versions.slice(0, at) : []);
    return item.versions.filter((each, at) => isEvidence(item, each, earlier(at))).map(({ manifestId }) => manifestId);
  };

  it('a version that a recovery opened for as long as an earlier one stays', () => {
    const story = backup().renew('a').renew('a').recover('a', 'new').renew('a');
    expect([neededIn(story), neededIn(story, true)]).toEqual([[], ['a3']]);
  });

  it('the last version of an item that a report lists, until that is revoked', () => {
    const story = backup().renew('a').wait(1);
    const claim = story.claim().approve().override('phone', 0);
    expect(neededIn(story.wait(1))).toEqual(['a2']);
    claim.revoke();
    expect(neededIn(story)).toEqual([]);
  });

  it('no version through which an unreported key took the item over', () => {
    const story = backup().recover('a', 'new').renew('a').wait(1).recover('a', 'thief').renew('a').wait(1);
    story.claim().approve().override('thief', 0);
    expect(neededIn(story)).toEqual(['a2', 'a3']);
  });

  it('the version through which a reported key took the item over', () => {
    const story = backup().renew('a').recover('a', 'new').renew('a').renew('a').wait(1);
    story.claim().approve().override('new', 0);
    expect(neededIn(story)).toEqual(['a2', 'a4']);
  });
});

describe('an item’s versions', () => {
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

it('lists the acts that close a version with its deletion first, and then its renewals from the latest', () => {
  const item = backup().renew('a').wait(1).renew('a').wait(1).renew('a').wait(1).delete('a').item('a');
  const successors = closingActsOf(item, item.versions[0]!).map(({ successor }) => successor?.manifestId ?? null);
  expect(successors).toEqual([null, 'a4', 'a3', 'a2']);
});
