import { describe, expect, it } from '@jest/globals';
import {
  hasRestartedWait,
  hasUnmatched,
  itemsAtStake,
  itemStatusOf,
  visibleVersions,
  withoutUnmatched,
} from './claim-views.js';
import { isOpenTo } from './claimed-versions.js';
import { deriveOwners } from './owner/owner-state.js';
import { DAY, START, Story, willFor, type Claim, type Unsigned } from './story.fixture.js';
import { findOverrideQuorum } from './theft/override-quorum.js';

const delayOf = (days: number) => ({ recovery: { delaySeconds: days * 86_400 } });

function statusesOf(claim: Claim) {
  const derived = claim.derive();
  const [forwards, backwards] = [derived.versions, derived.versions.toReversed()].map((versions) =>
    Object.fromEntries(
      itemsAtStake(versions).map((item) => [item.manifestId, itemStatusOf(derived, item, claim.story.now)]),
    ),
  );
  expect(backwards).toEqual(forwards);
  return forwards;
}

describe('the status of each item', () => {
  it('is released for a renewed backup that an heir has opened, also after a fresh start', () => {
    const story = new Story().enrol('a').renew('a').enrol('b').enrol('c');
    const claim = story.heirs();
    story.wait(30);
    expect(statusesOf(claim.open('a2'))).toEqual({ a2: 'released', b1: 'releasable', c1: 'releasable' });
    story.wait(1).renew('a').renew('b').erase('a2');
    expect(statusesOf(claim)).toEqual({ a3: 'released', c1: 'releasable' });
  });

  it.each<[string, (claim: Claim) => unknown]>([
    ['vetoed', (claim) => claim.veto('a')],
    ['withdrawn', (claim) => (claim.changes = { isWithdrawn: true })],
    ['withdrawn', (claim) => (claim.changes = { stored: { status: 'withdrawn', expiresAt: 0 } })],
    ['rejected', (claim) => claim.reject(1, 2, 3).story.reshare()],
    ['expired', (claim) => claim.story.wait(32)],
  ])('is %s for the other items of a released claim', (status, end) => {
    const claim = new Story().enrol('a', 'phone', delayOf(9)).enrol('b').claim().approve().open('a1');
    end(claim);
    expect(statusesOf(claim)).toEqual({ a1: 'released', b1: status });
  });

  it('is that of the claimable version that opens first, until another is released', () => {
    const story = new Story().enrol('a').renew('a', delayOf(9)).undatedOverride('a', 'phone');
    const claim = story.claim().approve();
    expect(statusesOf(claim)).toEqual({ a1: 'waiting' });
    expect(statusesOf(claim.open('a2'))).toEqual({ a2: 'released' });
  });

  it('is not reported for a deleted will, whose wait starts when a renewal brings it back', () => {
    const story = new Story().enrol('a').enrol('b').enrol('c').delete('a').delete('b').wait(30);
    const claim = story.heirs();
    story.delete('c').wait(29).renew('c').wait(11).undatedOverride('b', 'phone', null, 90);
    expect(statusesOf(claim)).toEqual({ b1: 'releasable', c2: 'waiting' });
    story.renew('a').wait(1).renew('a');
    expect(claim.outlook()).toMatchObject({ a3: 101, c2: 89 });
  });

  it('is vetoed for a deleted will whose claim she has stopped', () => {
    expect(statusesOf(new Story().enrol('a').delete('a').wait(30).heirs().veto('a'))).toEqual({ a1: 'vetoed' });
  });

  it('is that of the restored version while heirs lack a certificate', () => {
    const story = new Story().enrol('a').wait(1).renew('a').undatedOverride('a', 'phone', START);
    expect(statusesOf(story.claim('inheritance').approve())).toEqual({ a1: 'waiting' });
  });

  it('counts the votes of the config that decided, or else of the current one', () => {
    const story = new Story();
    const claims = [story.claim().approve(), story.claim().approve([1, 2])];
    story.reshare();
    expect(claims.map((claim) => claim.derive().tally.approvals.size)).toEqual([3, 0]);
  });
});

describe('the versions under a claim', () => {
  it('are shown to the claimant after approval and the shorter delay, while the claim lives', () => {
    const story = new Story().enrol('a', 'phone', delayOf(0)).renew('a').enrol('b', 'phone', delayOf(9));
    story.enrol('c', 'phone', { recovery: { approvals: 5 } });
    const claim = story.claim();
    const visible = () =>
      visibleVersions(claim.derive().state, claim.derive().versions, story.now).map((each) => each.manifestId);
    expect(visible()).toEqual([]);
    claim.approve();
    expect(visible()).toEqual(['a2']);
    story.wait(1);
    expect(visible()).toEqual(['a2', 'b1', 'c1']);
    story.wait(40);
    expect(visible()).toEqual([]);
  });

  it.each([{ status: 'rejected' }, { status: 'withdrawn' }, { approvedAt: null }] as const)(
    'are hidden from a claim with %j',
    (change) => {
      const { state, versions } = new Story().enrol('a').claim().approve().derive();
      expect(visibleVersions({ ...state, ...change }, versions, START + DAY)).toHaveLength(0);
    },
  );

  it.each([
    ['recovery', { a1: null, b1: null, c1: null }],
    ['inheritance', { a1: null, b1: 5, d1: null }],
  ] as const)('are those with a path for %s, with their guess caps', (kind, caps) => {
    const story = new Story().enrol('a').enrol('b', 'phone', { recovery: {} });
    story
      .enrol('c', 'phone', { recovery: { heirs: false } })
      .enrol('d', 'phone', { inheritance: willFor().inheritance });
    const claim = story.claim(kind);
    expect(Object.fromEntries(claim.derive().versions.map((each) => [each.manifestId, each.guessCap]))).toEqual(caps);
    const all = deriveOwners([...story.items.values()], { kind: 'recovery' }, story.now).flatMap(({ items }) =>
      items.flatMap((item) => item.versions.map((version) => ({ item, version }))),
    );
    const open = all.filter((each) => isOpenTo(claim, each, story.membership));
    expect(open.map(({ version }) => version.manifestId)).toEqual(Object.keys(caps));
  });

  it('are superseded by a commit whose version is lost, but not hidden by an erased older one', () => {
    const story = new Story().enrol('a').renew('a').erase('a2').enrol('b').wait(1).renew('b').erase('b1');
    expect(story.undatedOverride('b', 'phone', START).heirs().outlook()).toEqual({ a1: 'BACKUP_SUPERSEDED', b2: 31 });
  });

  it('take the time and policy of a copied version from its commit', () => {
    const story = new Story().enrol('a').wait(1).renew('a').wait(1).delete('a').wait(50);
    const { versions, deletions, policies } = story.item('a');
    Object.assign(versions[1]!, { source: { copiedAt: story.now }, committedAt: story.now });
    Object.assign(deletions[0]!, { receivedAt: story.now });
    const claim = story.undatedOverride('a', 'phone', START + 3 * DAY).heirs();
    expect(claim.version('a2')).toMatchObject({
      unclaimable: 'deleted',
      deletedAt: START + 2 * DAY,
      lacksPolicy: false,
    });
    expect(claim.version('a1').deletedAt).toBe(story.now);
    policies.pop();
    expect(claim.version('a2').lacksPolicy).toBe(true);
  });

  it('are deleted after 30 days, except for a claim that was holding up the deletion', () => {
    const story = new Story().enrol('a').delete('a').wait(29).delete('a');
    const early = [story.claim(), story.heirs(), story.heirs().veto('a'), story.claim('inheritance')];
    story.wait(1).reshare();
    early[1]!.approve();
    const found = [...early, story.claim(), story.heirs()].map((claim) => claim.version('a1').unclaimable);
    expect(found).toEqual([null, null, 'deleted', 'deleted', 'deleted', 'deleted']);
  });

  it.each<[string, (story: Story) => Story]>([
    ['a renewal', (story) => story.renew('a')],
    ['a recovery', (story) => story.recover('a', 'new')],
    ['an override', (story) => story.undatedOverride('a', 'phone')],
  ])('are not deleted after %s', (_, undo) => {
    const story = undo(new Story().enrol('a').delete('a').wait(1)).wait(40);
    expect(story.claim().derive().versions.at(-1)).toMatchObject({ deletedAt: null, isClaimable: true });
  });
});

describe.each([
  ['recovery', 7, null],
  ['inheritance', 90, START],
] as const)('an override for %s', (kind, delay, since) => {
  it('takes effect after its delay from when q guardians of one config, who still approve, had signed', () => {
    const story = new Story().reshare();
    const claim = story.claim(kind).approve([1, 2]);
    const about = { claimId: claim.claimId, kind, backupId: 'a', ownerKey: 'phone' };
    const signed: Unsigned[] = [];
    const dayAfter = (...guardians: number[]) => {
      const statement = { body: { since, issuedAt: story.now } };
      signed.push(
        ...guardians.map((guardian) => ({ ...about, guardian, by: story.by(guardian), statement, knownAt: story.now })),
      );
      const found = findOverrideQuorum(claim.record.ballots, signed, about, story.wait(1).membership);
      return found && [(found.effectiveAt - START) / DAY - delay, found.since];
    };
    expect(dayAfter(1, 2, 3)).toBeNull();
    claim.approve([3, 4]);
    expect([dayAfter(), dayAfter(4)]).toEqual([
      [1, since],
      [1, since],
    ]);
    claim.reject(1);
    expect(dayAfter()).toEqual([2, since]);
    claim.approve([6]).reject(2).story.reshare();
    expect(dayAfter(3, 4, 6)).toBeNull();
  });
});

describe('what a claimant learns of a backup that is locked by a name', () => {
  function withDroppedSentence(): Story {
    const story = new Story().enrol('a', 'phone', { recovery: {} }).wait(1);
    story.byName.add('a');
    return story.renew('a');
  }
  function withAddedSentence(): Story {
    const story = new Story().enrolByName('a').wait(1);
    story.byName.delete('a');
    return story.renew('a');
  }
  const deleted = () => new Story().enrolByName('a').delete('a').wait(7);
  const listedTo = (claim: Claim) => withoutUnmatched(claim.derive().versions).map(({ manifestId }) => manifestId);
  function isToldOfUnmatched(claim: Claim): boolean {
    const { state, versions } = claim.derive();
    return hasUnmatched(state, versions);
  }

  it('leaves out the replaced version with a sentence too, because it would reveal the id', () => {
    expect(listedTo(withDroppedSentence().enrol('b').wait(7).claim().approve())).toEqual(['b1']);
  });

  it('lists only the new version once she has added a sentence, and asks for no match', () => {
    const claim = withAddedSentence().claim().approve();
    expect(listedTo(claim)).toEqual(['a2']);
    expect(isToldOfUnmatched(claim)).toBe(false);
  });

  it('asks heirs for no match after their deadline, although another item keeps their claim alive', () => {
    const story = new Story().enrolByName('a').enrol('b');
    const claim = story.claim('inheritance').approve();
    story.wait(179);
    expect(isToldOfUnmatched(claim.match())).toBe(true);
    story.wait(2);
    expect([claim.derive().state.status, isToldOfUnmatched(claim)]).toEqual(['approved', false]);
  });

  it('says that it is unmatched, also beside a backup with a sentence', () => {
    expect(isToldOfUnmatched(new Story().enrolByName('a').enrol('b').claim().approve())).toBe(true);
  });

  it.each([
    ['was renamed', () => new Story().enrolByName('a').wait(1).renew('a'), 'a1'],
    ['has just lost its sentence', withDroppedSentence, 'a2'],
  ])('says that it is unmatched if it %s, and no version under the claimed name can open', (_, story, covered) => {
    const claim = story().claim().approve();
    claim.changes = { covers: new Set([covered]) };
    expect(claim.version(covered).isClaimable).toBe(false);
    expect(isToldOfUnmatched(claim)).toBe(true);
  });

  it('says that a deleted one is unmatched, until guardians have matched a backup to her', () => {
    const claim = deleted().enrol('b').enrolByName('c').claim().approve();
    claim.changes = { covers: new Set(['a1', 'b1']) };
    expect(isToldOfUnmatched(claim)).toBe(true);
    claim.changes = {};
    expect(isToldOfUnmatched(claim.matchBackup('c'))).toBe(false);
  });

  it('shows it to a recovery as soon as it is matched, before any delay has passed', () => {
    const { state, versions } = new Story().enrolByName('a').enrol('b').claim().approve().matchBackup('a').derive();
    expect(visibleVersions(state, versions, START).map(({ manifestId }) => manifestId)).toEqual(['a1']);
  });
});

describe('a renewal under a claim', () => {
  const isShownAsRestart = (claim: Claim) => hasRestartedWait(claim.derive().state, claim.version('a2'));

  it.each([
    [0, false],
    [1, true],
  ])('that follows the approval by %i ms shows as a restart of the wait: %s', (milliseconds, isRestart) => {
    const claim = new Story().enrol('a').claim().approve();
    claim.story.now += milliseconds;
    claim.story.renew('a');
    expect(isShownAsRestart(claim)).toBe(isRestart);
  });

  it('shows as a restart on a node that lacks its commit', () => {
    const claim = new Story().enrol('a').claim().approve();
    claim.story.wait(1).renew('a').item('a').commits.pop();
    expect(isShownAsRestart(claim)).toBe(true);
  });

  it('shows as no restart if the wait began only with a later approval', () => {
    const claim = new Story()
      .enrol('a', 'phone', { recovery: { approvals: 4 } })
      .claim()
      .approve();
    claim.story.wait(1).renew('a').wait(1);
    expect(isShownAsRestart(claim.approve([4]))).toBe(false);
  });

  it('shows as no restart if the approvals came after the claim had expired', () => {
    const claim = new Story().enrol('a').claim();
    claim.story.wait(31);
    claim.approve().story.wait(1).renew('a');
    expect(isShownAsRestart(claim)).toBe(false);
  });
});
