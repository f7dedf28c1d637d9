import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../membership/federation-size.js';
import { followsWillTakeOver, isTakeOver, looserThanKept, willStatusOf } from './will-take-over.js';
import { visibleWills } from './claim-views.js';
import { type Claim, DAY, QUORUM, START, Story, type Unsigned, willFor } from './story.fixture.js';
import { versionsOf } from './owner/versions.js';
import { isWillAtStake } from './wills.js';
import { deriveOwners } from './owner/owner-state.js';

const will = (more: object = {}, heir = 'notary') => ({
  inheritance: willFor(heir, { waitingSeconds: 30 * 86_400, ...more }).inheritance,
});

/** A seed and a will, and a recovery that is approved on day 0. The owner's warning is never late. */
function claimed(more: object = {}, seedKey = 'phone') {
  const story = new Story().enrol('seed', seedKey).enrol('will', 'phone', will(more));
  const claim = story.claim().approve();
  claim.changes = { wills: { matches: [], warnedAt: new Map([['will', START]]) } };
  return { story, claim };
}

/** The claim has taken the seed over on day 5. */
function recovered(more?: object, seedKey?: string) {
  const { story, claim } = claimed(more, seedKey);
  story.wait(5).recover('seed', 'new', claim.claimId);
  return { story, claim };
}

function match(claim: Claim, guardians = QUORUM, ownerKey = 'phone'): void {
  const { story, changes } = claim;
  const added = guardians.map((index) => ({
    backupId: 'will',
    ownerKey,
    by: story.by(index),
    issuedAt: story.now,
    knownAt: story.now,
  }));
  claim.changes = { wills: { ...changes.wills!, matches: [...changes.wills!.matches, ...added] } };
}

function takeOver(story: Story, key: string, claimId = `claim of ${key}`): Story {
  const item = story.wait(1).item('will');
  item.takeOvers.push({
    claimId,
    manifestId: item.versions.at(-1)!.manifestId,
    isUnopened: true,
    ...story.act('will', key),
  });
  item.ownerKey = key;
  return story;
}

/** The day on which the will's wait ends while it is running, and otherwise its status. */
function outlook(claim: Claim): number | string {
  const { state, wills } = claim.derive();
  const status = willStatusOf(state, wills[0]!, claim.story.now);
  return status === 'waiting' ? (wills[0]!.readyAt! - START) / DAY : status;
}

it('counts a backup’s take-over as a sign of life, but not a will’s', () => {
  const story = takeOver(recovered().story.wait(30), 'new');
  const [owner] = deriveOwners([story.item('seed'), story.item('will')], { kind: 'recovery' }, story.now);
  expect(owner!.items.map((item) => Math.floor((item.signsOfLife().at(-1)! - START) / DAY))).toEqual([5, 5]);
});

it('lists a will again once a thief’s renewal of it as a backup is void', () => {
  const { story, claim } = claimed();
  story.wait(2).renew('will', { recovery: {} });
  claim.override('phone', START + DAY);
  const listed = () => claim.derive().wills.map(({ manifestId }) => manifestId);
  expect(listed()).toEqual([]);
  story.wait(7);
  expect(listed()).toEqual(['will1']);
});

describe('a will of the key that made a recovered backup', () => {
  it('waits its own period from the take-over, is ready for 30 days, and never opens', () => {
    expect(outlook(claimed().claim)).toBe('needs-backup');
    const { story, claim } = recovered();
    const after = (days: number) => story.wait(days) && outlook(claim);
    expect([29.9, 0.1, 30, 0.1].map(after)).toEqual([35, 'ready', 'ready', 'expired']);
    expect(Object.keys(claim.outlook())).toEqual(['seed1']);
  });

  it.each([
    ['its own number of approvals', { approvals: 4 }],
    ['an approval in place of a beneficiary’s', { executors: [{ digest: 'notary', guardianIndex: 2 }] }],
  ])('needs %s, and waits from the last', (_, conditions) => {
    const { story, claim } = recovered(conditions);
    expect(outlook(claim.approve([3]))).toBe('needs-approvals');
    story.wait(3);
    expect(outlook(claim.approve([4]))).toBe(38);
  });

  it('keeps its period when the policy is loosened', () => {
    const { story, claim } = recovered({ waitingSeconds: 60 * 86_400 });
    story.change('will', will()).wait(40);
    expect(outlook(claim)).toBe(65);
  });

  it('leaves a week after a late warning', () => {
    const { story, claim } = recovered();
    story.wait(33);
    claim.changes = {};
    expect(outlook(claim)).toBe(45);
  });

  it.each([
    ['veto', 'vetoed', (claim: Claim) => claim.veto('will')],
    ['renewal', 'vetoed', ({ story }: Claim) => story.renew('will')],
    ['deletion', 'deleted', ({ story }: Claim) => story.delete('will')],
  ])('is stopped by a %s until the key is overridden on the will itself', (_, status, object) => {
    const { story, claim } = recovered();
    story.wait(1);
    object(claim);
    story.undatedOverride('seed', 'phone').undatedOverride('will', 'phone', null, 7).wait(6);
    expect(outlook(claim)).toBe(status);
    story.wait(1);
    expect(outlook(claim)).toBe(35);
  });

  it.each([
    [29, false],
    [31, true],
  ])('follows a peer’s take-over despite a veto %d days into the wait: %s', (days, follows) => {
    const { story, claim } = recovered();
    story.wait(days);
    claim.veto('will');
    story.wait(2);
    const { state, wills } = claim.derive();
    expect([outlook(claim), followsWillTakeOver(state, wills[0]!, story.now)]).toEqual(['vetoed', follows]);
  });

  it('is left out if it is under another identity', () => {
    const { claim } = recovered();
    claim.changes = { covers: new Set(['seed1']) };
    expect(claim.derive().wills).toEqual([]);
  });

  it('is proved by a version that its key renewed, whoever enrolled the backup', () => {
    const { story, claim } = claimed({}, 'first phone');
    story.recover('seed', 'phone').renew('seed');
    expect(outlook(claim)).toBe('needs-backup');
    story.wait(5).recover('seed', 'new', claim.claimId);
    expect(outlook(claim)).toBe(35);
    expect(claim.derive().wills[0]!.state.status).not.toBe('vetoed');
  });

  it('follows a later recovery if the first left it behind', () => {
    const { story } = recovered();
    const second = story.renew('seed').wait(95).claim().approve();
    story.wait(5).recover('seed', 'third', second.claimId);
    expect(outlook(second)).toBe(135);
  });
});

describe('a will that no backup proves', () => {
  it('is not proved by a planted backup, even one that was handed to its key', () => {
    expect(outlook(recovered({}, 'heir').claim)).toBe('needs-meeting');
    const { story, claim } = claimed({}, 'heir');
    story.recover('seed', 'phone').wait(5).recover('seed', 'new', claim.claimId);
    expect(outlook(claim)).toBe('needs-meeting');
  });

  it.each([
    [30, 100],
    [120, 130],
  ])('with a period of %d days and matches on day 10 waits until day %d', (days, end) => {
    const { story, claim } = claimed({ waitingSeconds: days * 86_400 }, 'stranger');
    story.wait(10);
    match(claim);
    story.wait(80).reshare();
    expect(outlook(claim)).toBe(end);
  });

  it.each([
    ['too few', [1, 2], 'phone'],
    ['duplicates', [1, 2, 2], 'phone'],
    ['a guardian that has not approved', [1, 2, 4], 'phone'],
    ['another key', QUORUM, 'other'],
  ])('starts no wait on matches of %s', (_, guardians, key) => {
    const { claim } = claimed({}, 'stranger');
    match(claim, guardians, key);
    expect(outlook(claim)).toBe('needs-meeting');
  });

  it('loses a match with its approval, and all in a reshare for theft', () => {
    const { story, claim } = claimed({}, 'stranger');
    match(claim);
    expect(outlook(claim.approve([4]).reject(3))).toBe('needs-meeting');
    match(claim, [4]);
    expect(outlook(claim)).toBe(90);
    story.wait(1).reshare({ afterTheft: true });
    expect(outlook(claim.approve([1, 2, 4]))).toBe('needs-meeting');
  });

  it('is not proved by a planted backup that passed through several keys', () => {
    const { story, claim } = claimed({}, 'heir');
    story.recover('seed', 'accomplice').renew('seed').recover('seed', 'phone');
    story.wait(5).recover('seed', 'new', claim.claimId);
    expect(outlook(claim)).toBe('needs-meeting');
  });

  it('is hidden from a claimant without a quorum', () => {
    const { story } = claimed();
    const claim = story.claim().approve([1, 2]);
    story.wait(20);
    const { state, wills } = claim.derive();
    expect([wills.length, visibleWills(state, wills, story.now)]).toEqual([1, []]);
  });
});

describe('a will that was taken over unopened', () => {
  const locked = will({ notBefore: START + 3650 * DAY });
  const termsOf = (story: Story, manifestId = 'will1') => story.wait(40).heirs().version(manifestId).terms;

  it('keeps its conditions and beneficiaries, whatever the new key signs', () => {
    const story = takeOver(new Story().enrol('will', 'phone', locked), 'heir').change('will', will({}, 'heir'));
    expect(termsOf(story)).toMatchObject({ notBefore: START + 3650 * DAY, asksNamed: true, named: [] });
  });

  it('keeps its conditions when a former key is installed again', () => {
    const made = new Story().enrol('will', 'phone', will()).renew('will', locked);
    const added = takeOver(new Story().enrol('will', 'first', will()).renew('will'), 'phone').change('will', locked);
    for (const story of [made, added]) {
      takeOver(story, 'heir').change('will', will()).wait(1).recover('will', 'phone');
      expect(termsOf(story, 'will2')).toMatchObject({ notBefore: START + 3650 * DAY });
    }
  });

  it('keeps what each former key has added', () => {
    const story = takeOver(new Story().enrol('will', 'phone', will()), 'second phone').change('will', locked);
    takeOver(story, 'heir').change('will', will());
    expect(termsOf(story)).toMatchObject({ notBefore: START + 3650 * DAY });
  });

  it('has the new conditions only for content that the new key supplies', () => {
    const story = takeOver(new Story().enrol('will', 'phone', locked), 'new').renew('will', will({}, 'son'));
    expect(termsOf(story, 'will2')).toMatchObject({ notBefore: 0, named: [{ digest: 'son' }] });
    expect(termsOf(story)).toMatchObject({ notBefore: START + 3650 * DAY, named: [] });
  });

  it('refuses a looser policy until it is renewed, also after a second take-over', () => {
    const story = takeOver(new Story().enrol('will', 'phone', locked), 'new');
    const looser = (id: string, { inheritance }: Unsigned = will()) =>
      looserThanKept(
        inheritance,
        versionsOf(
          story.seenBy().find(({ backupId }) => backupId === 'will')!,
          story.now,
        ).find(({ manifestId }) => manifestId === id)!,
        story.membership.current,
      );
    expect([looser('will1'), looser('will1', locked)]).toEqual([['notBefore'], []]);
    story.renew('will').wait(1);
    expect(looser('will2')).toEqual([]);
    takeOver(story, 'third');
    expect(looser('will2')).toEqual(['notBefore']);
  });

  it('stays listed after a renewal, and extends the claim from the take-over', () => {
    const { story, claim } = recovered();
    takeOver(story.wait(40), 'new', claim.claimId).wait(1).renew('will', willFor());
    const { state, wills } = claim.derive();
    expect(wills).toMatchObject([{ manifestId: 'will1', takenBy: 'new', state: { status: 'released' } }]);
    expect([outlook(claim), state.expiresAt]).toEqual(['taken-over', START + 76 * DAY]);
    expect(visibleWills({ ...state, status: 'expired' }, wills, story.now)).toEqual(wills);
    expect(followsWillTakeOver(state, wills[0]!, story.now)).toBe(false);
  });

  it('proves no other will of its key', () => {
    const { story, claim } = claimed({}, 'stranger');
    takeOver(story.enrol('other', 'phone', will()), 'new', claim.claimId);
    expect(claim.derive().wills[1]).toMatchObject({ backupId: 'other', link: null });
  });

  it('gives the new key a whole wait against a rival claim', () => {
    const { story, claim } = claimed({}, 'stranger');
    match(claim, QUORUM, 'new');
    takeOver(story.wait(9), 'new');
    expect(outlook(claim)).toBe(100);
  });

  it('is recorded by one of the two statements that replace a key', () => {
    const bodies: Unsigned[] = [{ type: 'will-owner-key' }, { type: 'owner-key' }, { type: 'will-match' }, null];
    expect(bodies.map(isTakeOver)).toEqual([true, true, false, false]);
  });
});

describe('the wills under a claim', () => {
  const listed = (claim: Claim) => claim.derive().wills.map(({ manifestId }) => manifestId);

  it('omit those of the new key, erased ones, and all for heirs', () => {
    const { story, claim } = recovered();
    story.enrol('own', 'new', will()).enrol('gone', 'phone', will()).erase('gone');
    expect([listed(claim), listed(story.heirs())]).toEqual([['will1'], []]);
  });

  it('omit a backup that a thief made a will, once he is overridden', () => {
    const story = new Story().enrol('seed').wait(1).renew('seed', will()).wait(1);
    const claim = story.claim().approve();
    expect(listed(claim)).toEqual(['seed2']);
    story.undatedOverride('seed', 'phone').wait(1);
    expect(listed(claim)).toEqual([]);
  });

  it('name the newest version, without the wait of an overridden thief', () => {
    const { story, claim } = recovered();
    story.wait(1).renew('will', will({ waitingSeconds: 300 * 86_400 }));
    expect(claim.derive().wills).toMatchObject([
      { vetoedBy: ['phone'], objectedAt: story.now, state: { status: 'vetoed' } },
    ]);
    story.undatedOverride('will', 'phone').wait(1);
    expect([listed(claim), outlook(claim)]).toEqual([['will2'], 35]);
  });

  it('include one that a thief renewed as a will and then as a backup, once he is overridden', () => {
    const { story, claim } = claimed();
    story.wait(2).renew('will').wait(1).renew('will', { recovery: {} });
    claim.override('phone', START + DAY).story.wait(7);
    expect(listed(claim)).toEqual(['will2']);
  });

  it('name each vetoing key once, in sorted order', () => {
    const { story, claim } = claimed();
    takeOver(claim.veto('will').story, 'new');
    story.wait(1);
    expect(claim.veto('will').veto('will').derive().wills).toMatchObject([{ vetoedBy: ['new', 'phone'] }]);
  });

  it('are not proved by a backup whose commit this node lacks', () => {
    const { story, claim } = recovered();
    story.item('seed').commits = [];
    expect(claim.derive().wills).toMatchObject([{ link: null }]);
  });

  it('show the standing matches of each will', () => {
    const { story, claim } = claimed();
    story.enrol('other', 'phone', will());
    match(claim);
    expect(claim.approve([4]).reject(3).derive().wills).toMatchObject([
      { link: 'match', matchedBy: [1, 2] },
      { link: null, matchedBy: [] },
    ]);
    expect(outlook(claim)).toBe('needs-meeting');
  });

  it('are not proved by a backup that another claim took over, or has taken since', () => {
    const { story, claim } = recovered();
    expect(story.claim().approve().derive().wills).toMatchObject([{ link: null }]);
    story.wait(1).recover('seed', 'third');
    expect(claim.derive().wills).toMatchObject([{ link: null }]);
  });

  it.each([
    [{}, true],
    [{ link: null }, false],
    [{ link: null, takenBy: 'new' }, true],
    [{ deletedAt: START }, false],
    [{ link: null, overriddenAt: START }, false],
    [{ link: null, renamedAt: START, overriddenAt: START }, true],
    [{ deletedAt: START, overriddenAt: START }, true],
  ])('are at stake with %j: %s', (changes, expected) => {
    expect(isWillAtStake({ ...recovered().claim.derive().wills[0]!, ...changes })).toBe(expected);
  });

  it.each<[object, number]>([
    [{}, 1],
    [{ delayEndsAt: START + 1 }, 0],
    [{ delayEndsAt: START + 1, status: 'released' }, 1],
    [{ approvedAt: null }, 0],
    [{ status: 'rejected' }, 0],
    [{ status: 'withdrawn' }, 0],
    [{ status: 'expired' }, 0],
  ])('are shown to a live claim from the end of the delay or a release: %j', (changes, count) => {
    const { state, wills } = claimed().claim.derive();
    expect(visibleWills({ ...state, delayEndsAt: START, ...changes }, wills, START)).toHaveLength(count);
  });
});

describe('the take-over of a will', () => {
  const END = START + 35 * DAY;

  it.each<[object, string]>([
    [{}, 'ready'],
    [{ isWithdrawn: true }, 'expired'],
    [{ status: 'rejected' }, 'expired'],
    [{ status: 'expired' }, 'expired'],
    [{ approvedAt: null }, 'needs-approvals'],
  ])('needs a live, approved claim, also to follow a peer: %j', (changes, status) => {
    const { state, wills } = recovered().claim.derive();
    const facts = [{ ...state, ...changes }, wills[0]!, END] as const;
    expect([willStatusOf(...facts), followsWillTakeOver(...facts)]).toEqual([status, status === 'ready']);
  });

  it('follows no peer without a link, or before the wait is over', () => {
    for (const [{ claim }, now] of [
      [claimed(), START],
      [recovered(), END - 1],
    ] as const) {
      const { state, wills } = claim.derive();
      expect(followsWillTakeOver(state, wills[0]!, now)).toBe(false);
    }
  });
});

describe('a will that nobody has opened', () => {
  it('does not keep a vetoed recovery alive if a stranger has planted it', () => {
    const story = new Story().enrol('seed').enrol('will', 'stranger', will());
    expect(story.claim().approve().veto('seed').derive().state.status).toBe('vetoed');
  });

  it('is no fresh start when it is taken over, since nothing was opened', () => {
    const story = new Story().enrol('seed').enrol('will', 'phone', will());
    const heirs = story.heirs();
    takeOver(story, 'new').wait(5).renew('seed');
    expect(heirs.outlook().seed2).toBe(36);
  });

  it('keeps its newest version current if an older one was taken over unopened', () => {
    const story = takeOver(new Story().enrol('will', 'phone', will()).renew('will'), 'new').change('will', will());
    const item = story.item('will');
    item.takeOvers = item.takeOvers.map((each) => ({ ...each, manifestId: 'will1' }));
    expect(versionsOf({ ...item, reports: [], permissions: [] }, story.now).map(({ isCurrent }) => isCurrent)).toEqual([
      false,
      true,
    ]);
  });
});

describe('a will whose renewal guardians have dropped', () => {
  const drop = (story: Story) => {
    story.wait(1).item('will').dropped = new Map([['will2', story.now]]);
    return story.wait(1);
  };

  it('comes back only for claims that open afterwards', () => {
    const story = new Story().enrol('will', 'phone', will()).wait(1).renew('will').wait(1);
    const earlier = story.claim().approve();
    const later = drop(story).claim().approve();
    expect(earlier.derive().wills).toEqual([]);
    expect(later.derive().wills).toMatchObject([{ manifestId: 'will1' }]);
  });

  it('stays listed for the claim that had taken it over', () => {
    const { story, claim } = recovered();
    drop(takeOver(story.wait(40), 'new', claim.claimId).wait(1).renew('will'));
    expect(claim.derive().wills).toMatchObject([{ manifestId: 'will1', takenBy: 'new' }]);
  });
});

describe('a reshare', () => {
  it.each([
    ['an incomplete quorum', [1, 2], []],
    ['a complete quorum', QUORUM, QUORUM],
  ])('that lowers q leaves of the matches of %s, %j, those of %j', (_, guardians, standing) => {
    const { story, claim } = claimed({}, 'stranger');
    match(claim, guardians);
    story.wait(1).reshare({ size: FederationSize.of(3, 2, 2) });
    expect(claim.derive().wills).toMatchObject([{ matchedBy: standing }]);
  });

  it('that raises q tells the claimant of an unmatched will the new number', () => {
    const { story, claim } = claimed({}, 'stranger');
    story.wait(1).reshare({ size: FederationSize.of(5, 3, 4) });
    expect(claim.derive().wills).toMatchObject([{ state: { approvalsNeeded: 4 } }]);
  });
});
