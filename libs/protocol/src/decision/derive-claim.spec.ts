import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../membership/federation-size.js';
import { FIRST } from '../membership/members.fixture.js';
import { hasRestartedWait } from './claim-views.js';
import { deriveClaim } from './derive-claim.js';
import { deriveOwners } from './owner/owner-state.js';
import { DAY, START, Story, willFor } from './story.fixture.js';

const VETOED = 'CLAIM_VETOED';
const SUPERSEDED = 'BACKUP_SUPERSEDED';
const EXPIRED = 'CLAIM_EXPIRED';
const delayOf = (days: number) => ({ recovery: { delaySeconds: days * 86_400 } });
const twoItems = () => new Story().enrol('a').enrol('b');

describe('a real federation whose stored terms give a recovery one day', () => {
  const real = () => Object.assign(new Story(), { membership: FIRST.membership });

  it('makes a recovery wait seven days, unless she chose less', () => {
    const story = real().enrol('a').enrol('b', 'phone', delayOf(1)).enrol('c', 'phone', delayOf(9));
    expect(story.claim().approve().outlook()).toEqual({ a1: 7, b1: 1, c1: 9 });
    expect(story.reshare().claim().approve().outlook()).toEqual({ a1: 7, b1: 1, c1: 9 });
  });

  it('moves the expiry of a claim that was stored with the shorter wait', () => {
    const claim = real().enrol('a').claim().approve();
    claim.changes = { stored: { status: 'approved', expiresAt: START + 31 * DAY } };
    claim.story.wait(36);
    expect(claim.derive().state).toMatchObject({ status: 'approved', expiresAt: START + 37 * DAY });
    expect(claim.outlook()).toEqual({ a1: 7 });
  });
});

describe('promise 1: her conditions', () => {
  it.each(['stage', 'change'] as const)('keeps a will after a policy without heirs that came by %s', (how) => {
    const story = new Story().enrol('a', 'phone', willFor('notary', { notBefore: START + 1800 * DAY }));
    story[how]('a', { recovery: {} }).wait(45);
    const stranger = story.claim('inheritance').approve().match(undefined, undefined, 'stranger');
    expect(stranger.outlook()).toEqual({ a1: 'EXECUTOR_NOT_NAMED' });
    expect(story.heirs().outlook()).toEqual({ a1: 1800 });
  });

  it('delays a looser staged policy from the commit of its version', () => {
    const story = new Story().enrol('a', 'phone', delayOf(5)).stage('a', delayOf(0)).wait(20);
    expect(story.claim().approve().outlook()).toEqual({ a1: 25 });
    expect(story.commit('a').wait(6).claim().approve().outlook()).toEqual({ a1: SUPERSEDED, a2: 31 });
    expect(story.wait(1).claim().approve().outlook().a2).toBe(27);
  });

  it('keeps the earlier delay when a renewal adds heirs', () => {
    const story = new Story().enrol('a', 'phone', delayOf(5)).renew('a', willFor()).erase('a1');
    expect(story.claim().approve().outlook()).toEqual({ a2: 5 });
  });

  it('drops the policies of an overridden key, except the one enrolled with the version', () => {
    const story = new Story().enrol('a', 'phone', delayOf(5)).change('a', delayOf(20));
    const claim = story.undatedOverride('a', 'phone', null, 7).claim().approve();
    expect(claim.outlook()).toEqual({ a1: 20 });
    story.wait(7);
    expect(claim.outlook()).toEqual({ a1: 5 });
  });

  it('lets a policy that a thief may have signed add conditions, but remove none', () => {
    const story = new Story().enrol('a').wait(10).change('a', willFor('thief'));
    Object.assign(story.item('a').policies[1]!, { notBefore: START });
    story.undatedOverride('a', 'phone', START + DAY).wait(100);
    expect(story.heirs().version('a1').terms).toMatchObject({ asksNamed: true, named: [] });
  });

  const SHORTER = { recoveryDelaySeconds: 0, inheritanceWaitingSeconds: 7 * 86_400 };
  it.each<[string, (story: Story) => Story]>([
    ['terms', (story) => story.changeTerms(SHORTER, [1, 2]).wait(8).changeTerms(SHORTER, [3])],
    ['a reshare', (story) => story.wait(8).reshare({ policies: SHORTER })],
  ])('delays shorter defaults from %s, and keeps running waits', (_, shorten) => {
    const story = new Story().enrol('a');
    const running = story.heirs();
    expect(shorten(story).wait(6).claim().approve().outlook()).toEqual({ a1: 15 });
    expect(story.wait(1).claim().approve().outlook()).toEqual({ a1: 15 });
    expect(story.wait(22).heirs().outlook()).toEqual({ a1: 67 });
    expect(story.wait(1).heirs().outlook()).toEqual({ a1: 45 });
    expect(running.outlook()).toEqual({ a1: 30 });
  });

  it('keeps the longest default that held during a claim, whatever is signed late for old terms', () => {
    const story = new Story().enrol('a');
    const claim = story.claim().approve();
    const longer = { recoveryDelaySeconds: 5 * 86_400 };
    story
      .changeTerms(longer)
      .wait(1)
      .changeTerms(SHORTER)
      .wait(9)
      .changeTerms(longer, [4], 1)
      .changeTerms(SHORTER, [4], 2);
    expect(claim.outlook()).toEqual({ a1: 5 });
    expect(story.reshare().claim().approve().outlook()).toEqual({ a1: 10 });
  });
});

describe('promise 2: time to object', () => {
  it.each([
    { guardian: 1, warned: 0, opens: 30 },
    { guardian: 1, warned: 10, opens: 40 },
    { guardian: 1, warned: 36, opens: 60 },
    { guardian: 6, warned: 10, opens: 30 },
    { guardian: 6, warned: 36, opens: 43 },
    { guardian: 6, warned: 58, opens: 60 },
  ])('opens on day $opens if guardian $guardian first warns on day $warned', ({ guardian, warned, opens }) => {
    const story = new Story().enrol('a');
    const claim = story.claim('inheritance').approve().match();
    story.wait(warned).reshare().self = guardian;
    expect(claim.outlook()).toEqual({ a1: 60 });
    expect(claim.version('a1').state.heirs?.waiting?.untilIfTold).toBe(START + opens * DAY);
    expect(claim.warn().outlook()).toEqual({ a1: opens });
  });

  it('starts the delay of a new item when it exists, until the approvals are too old', () => {
    const story = new Story().enrol('a');
    const claim = story.claim().approve();
    story.wait(31).enrol('b').enrol('c', 'phone', delayOf(0)).wait(0.5).enrol('d').enrol('e', 'phone', delayOf(2));
    expect(claim.outlook()).toEqual({ a1: EXPIRED, b1: 32, c1: 31, d1: EXPIRED, e1: 33.5 });
  });

  it('lets a continuation inherit a late warning, but no vetoed, rejected or bounced waiting', () => {
    const outlookAfter = (event: (first: ReturnType<Story['heirs']>) => unknown) => {
      const story = twoItems();
      const first = story.claim('inheritance').approve().match();
      story.wait(5);
      event(first.warn());
      return story.wait(1).change('a', willFor()).wait(14).heirs(first).outlook().a1;
    };
    expect(outlookAfter(() => null)).toBe(35);
    expect(outlookAfter((first) => first.veto('b').story.wait(20))).toBe(70);
    expect(outlookAfter((first) => first.reject(1, 2, 3).story.wait(20))).toBe(70);
    expect(outlookAfter((first) => (first.changes = { covers: new Set(['b1']) }))).toBe(50);
    expect(outlookAfter((first) => (first.changes = { heirs: undefined }))).toBe(50);
    expect(outlookAfter(({ story }) => [story.bouncedAt.set('a', story.now), story.wait(20)])).toBe(60);
  });

  it('doubles the wait after a bounce, and after a long silence before the claim', () => {
    const story = twoItems().enrol('z', 'stranger').wait(500).checkIn('b');
    story.bouncedAt.set('b', story.now);
    const claim = story.heirs();
    story.wait(1).checkIn('z');
    expect(claim.outlook()).toEqual({ a1: 530, b1: 560, z1: 560 });
  });
});

describe('promise 3: a veto is final', () => {
  it('survives her recovery, and covers later items even after the vetoed one is erased', () => {
    const story = twoItems().enrol('z', 'stranger');
    const claim = story.claim().approve().veto('a');
    story.wait(2).recover('a', 'new').wait(1).enrol('c', 'new');
    expect(claim.outlook()).toEqual({ a1: VETOED, b1: VETOED, c1: VETOED, z1: 1 });
    story.erase('a');
    expect(claim.outlook()).toEqual({ b1: VETOED, c1: VETOED, z1: 1 });
  });

  it('stops a claim that has opened an item', () => {
    const claim = twoItems().claim().approve().open('a1').veto('a');
    expect(claim.outlook()).toEqual({ a1: VETOED, b1: VETOED });
    expect(claim.derive().state.status).toBe('released');
  });

  it('counts from the new key for a will, and not from the lost key for what she has recovered', () => {
    const story = twoItems().wait(1).recover('a', 'second').wait(1).recover('a', 'third').enrol('c', 'third');
    expect(story.heirs().veto('a').outlook()).toEqual({ a1: VETOED, b1: VETOED, c1: VETOED });
    expect(story.claim().approve().veto('b').outlook()).toEqual({ a1: 3, b1: VETOED, c1: 3 });
  });

  it('counts a veto of the former key that arrives after the take-over', () => {
    const story = new Story().enrol('a').recover('a', 'new').wait(1);
    const claim = story.claim().approve();
    claim.vetoes.push(story.act('a', 'phone'));
    expect(claim.outlook()).toEqual({ a1: VETOED });
  });

  it('gives no say to a second key that one claim tried to install', () => {
    const story = new Story().enrol('a').enrol('z', 'stranger').recover('a', 'new', 'hers');
    story.recover('a', 'stranger', 'hers').item('a').ownerKey = 'new';
    expect(story.claim().approve().veto('z').outlook()).toEqual({ a1: 1, z1: VETOED });
  });

  it.each([
    ['a', { a1: 1, b1: VETOED, c1: VETOED }],
    ['b', { a1: VETOED, b1: 1, c1: VETOED }],
  ])('is lifted only for item %s by an override on it, after its delay', (id, outlook) => {
    const story = twoItems().enrol('c');
    const claim = story.claim().approve().veto('a');
    expect(claim.version('b1')).toMatchObject({ vetoedBy: ['phone'], overriddenAt: null });
    story.undatedOverride(id, 'phone', null, 7).wait(6);
    expect(claim.version(`${id}1`)).toMatchObject({ vetoedBy: ['phone'], overriddenAt: START + 7 * DAY });
    story.wait(1);
    expect(claim.outlook()).toEqual(outlook);
  });

  it('needs an override of each key that vetoed', () => {
    const story = twoItems();
    const claim = story.claim().approve().veto('a');
    story.recover('a', 'new').undatedOverride('a', 'phone', null, 7);
    expect(claim.veto('a').version('a1')).toMatchObject({ vetoedBy: ['new', 'phone'], overriddenAt: null });
    story.undatedOverride('a', 'new', null, 9).undatedOverride('b', 'new', null, 20);
    expect([claim.version('a1').overriddenAt, claim.version('b1').overriddenAt]).toEqual([START + 9 * DAY, null]);
  });
});

describe('promise 4: a fresh start', () => {
  it('makes every claim wait a whole period for each new version, and for no other item', () => {
    const story = twoItems();
    const [recovery, heirs] = [story.claim().approve(), story.heirs()];
    story.wait(28).renew('a');
    expect(recovery.outlook()).toEqual({ a1: SUPERSEDED, a2: 29, b1: 1 });
    expect(heirs.outlook()).toEqual({ a1: SUPERSEDED, a2: 58, b1: 30 });
    expect(recovery.derive().state.expiresAt).toBe(START + 59 * DAY);
    story.wait(2).renew('a');
    expect([recovery.outlook().a3, heirs.outlook().a3]).toEqual([31, 60]);
  });

  it('opens nothing that follows the original expiry, however often renewals have prolonged the claim', () => {
    const story = new Story().enrol('a');
    const claim = story.claim().approve();
    story.wait(30).renew('a').wait(2).renew('a').wait(1);
    expect(claim.outlook().a3).toBe(EXPIRED);
  });

  it('lets no void version restart the wait of a claim that has a permission', () => {
    const story = new Story().enrol('a', 'phone', delayOf(5)).wait(1);
    const hers = story
      .claim()
      .approve()
      .override('phone', START + 1);
    story.wait(4).renew('a');
    expect(hers.version('a2').state.waitingSince).toBe(story.now);
    story.wait(3).renew('a');
    expect(hers.outlook()).toEqual({ a1: 6, a2: 6, a3: 6 });
  });

  it('shows a restart only for a version that replaced another after the approval', () => {
    const story = new Story().enrol('a').renew('a').enrol('late');
    const claim = story.wait(1).claim().approve();
    story.wait(1).renew('a').enrol('b').renew('late');
    Object.assign(story.item('late').commits[1]!, { committedAt: START });
    const { state, versions } = claim.derive();
    expect(versions.filter((each) => hasRestartedWait(state, each)).map((each) => each.manifestId)).toEqual(['a3']);
  });

  it('keeps later versions from the claim and its continuations, and makes others wait again', () => {
    const story = twoItems().enrol('z', 'stranger');
    const [claim, rival] = [story.heirs(), story.heirs()];
    story.wait(30);
    claim.open('a1');
    story.renew('a').wait(1).renew('b').renew('z').erase('a1').erase('b1').erase('z1');
    expect(claim.outlook()).toEqual({ a2: SUPERSEDED, b2: SUPERSEDED, z2: SUPERSEDED });
    expect(claim.version('b2').unclaimable).toBe('after-release');
    expect(story.heirs(story.heirs(claim)).outlook()).toEqual({ a2: SUPERSEDED, b2: SUPERSEDED, z2: SUPERSEDED });
    expect(rival.outlook()).toEqual({ a2: 60, b2: 61, z2: 61 });
  });

  it.each([
    { by: [2, 3, 4], opens: 3, status: 'approved' },
    { by: ['claimant', 2, 2, 3], opens: SUPERSEDED, status: 'approved' },
    { by: ['claimant', 2, 3, 4], opens: SUPERSEDED, status: 'released' },
    { by: ['claimant', 'self'], opens: SUPERSEDED, status: 'released' },
  ] as const)('is $status after statements by $by', ({ by, opens, status }) => {
    const story = new Story().enrol('a');
    const claim = story.claim().approve().open('a1', by);
    story.wait(2).renew('a').reshare();
    expect([claim.outlook().a2, claim.derive().state.status]).toEqual([opens, status]);
  });

  it('dates a release from its first statement, and counts guardians per config', () => {
    const story = twoItems();
    const claim = story.claim().approve().open('a1', ['claimant', 2, 3]);
    expect(claim.outlook().b1).toBe(1);
    story.wait(2).renew('b').wait(1).reshare().reshare();
    expect([claim.open('a1', [4]).outlook().b2, claim.derive().state.status]).toEqual([SUPERSEDED, 'approved']);
  });

  it('counts the opening of an item that this node never held', () => {
    const story = twoItems();
    const [released, asked] = [story.claim().approve().open('x1'), story.claim().approve().open('y1', ['claimant'])];
    story.wait(2).renew('a');
    expect([released.outlook().a2, asked.outlook().a2]).toEqual([SUPERSEDED, SUPERSEDED]);
  });

  it('keeps what she saves on a new phone from the claim that has opened her backup, but not her earlier items', () => {
    const story = new Story().enrol('a').enrol('b', 'laptop');
    const claim = story.claim().approve();
    story.wait(1);
    claim.open('a1');
    story.wait(1).enrol('c', 'new');
    expect(claim.outlook()).toEqual({ a1: 1, b1: 1, c1: SUPERSEDED });
  });

  it('serves a recovery what it opened until a second renewal, and nothing that its key made', () => {
    const story = new Story().enrol('a');
    const [claim, other] = [story.claim().approve(), story.claim().approve().open('a1')];
    story.wait(1).recover('a', 'new', claim.claimId).renew('a').enrol('b', 'new');
    expect(claim.outlook()).toEqual({ a1: 1, a2: SUPERSEDED, b1: SUPERSEDED });
    expect(other.outlook().a1).toBe(SUPERSEDED);
    story.renew('a');
    expect(claim.outlook().a1).toBe(SUPERSEDED);
  });

  it('restores the earlier version once the committing key is overridden', () => {
    const story = new Story().enrol('a').recover('a', 'thief').renew('a').wait(1);
    const claim = story.undatedOverride('a', 'thief').claim().approve().open('a1');
    expect(claim.outlook()).toEqual({ a1: 2, a2: 2 });
    expect(claim.version('a2')).toMatchObject({ alongside: ['a1'], state: { status: 'waiting' } });
  });
});

describe('promise 5: a sign of life', () => {
  it.each<[string, (story: Story) => unknown, number]>([
    ['a veto of another claim', (story) => story.heirs().veto('b'), 380],
    ['a deletion', (story) => story.delete('b').erase('b'), 380],
    ['a recovery', (story) => story.recover('b', 'new'), 380],
    ['a check-in by her next key', (story) => story.recover('b', 'new').wait(5).checkIn('b'), 385],
    [
      'a postdated check-in',
      (story) => story.item('b').otherActs.push({ ...story.act('b'), issuedAt: 2 * START }),
      380,
    ],
    ['a late check-in', (story) => story.item('b').otherActs.push({ ...story.act('b'), issuedAt: START }), 230],
    ['a void check-in', (story) => story.checkIn('b').undatedOverride('a', 'phone', START), 230],
    ['a check-in that is void there', (story) => story.checkIn('b').undatedOverride('b', 'phone', START), 230],
    ['a stranger’s backup', (story) => story.enrol('z', 'stranger'), 230],
  ])('dates the silence for a will after %s on another item', (_, sign, opens) => {
    const story = new Story().enrol('a', 'phone', willFor('notary', { silenceSeconds: 180 * 86_400 })).enrol('b');
    sign(story.wait(200));
    expect(story.heirs().outlook().a1).toBe(opens);
  });
});

describe('promise 7: the rightful person', () => {
  const slowWill = () => new Story().enrol('a', 'phone', willFor('notary', { waitingSeconds: 200 * 86_400 }));

  it('waits from when the approvals and matches that still stand formed a certificate', () => {
    const story = slowWill();
    const claim = story.heirs();
    story.wait(2);
    claim.approve([4]).story.wait(1);
    claim.match([4]).story.wait(187);
    expect(claim.match([2]).reject(1).outlook()).toEqual({ a1: 203 });
  });

  it('waits again after a match that the certificate needed was taken back', () => {
    const claim = twoItems().heirs();
    claim.story.wait(1);
    claim.match([3], ['b']).story.wait(39);
    expect(claim.match([3]).outlook()).toEqual({ a1: 70, b1: 30 });
  });

  it('gives guardians the whole time to approve again after a reshare for theft', () => {
    const story = slowWill();
    const [claim, ended, late] = [story.heirs(), story.heirs(), story.claim('inheritance').reject(5)];
    ended.changes = { stored: { status: 'released', expiresAt: START + 189 * DAY } };
    story.wait(190).reshare({ afterTheft: true }).wait(10).reshare();
    expect(claim.derive().state).toMatchObject({ status: 'open', expiresAt: START + 370 * DAY });
    expect(ended.derive().state.expiresAt).toBe(START + 180 * DAY);
    expect(claim.approve().outlook()).toEqual({ a1: 'NOT_MATCHED' });
    expect(claim.match().outlook()).toEqual({ a1: 400 });
    expect(late.approve().match().outlook()).toEqual({ a1: EXPIRED });
  });

  it.each(['released', 'expired'] as const)('revives no %s claim by a later policy', (status) => {
    const story = twoItems();
    const claim = story.claim().approve();
    claim.changes = { stored: { status, expiresAt: START + 31 * DAY } };
    story.wait(31).change('b', { ...willFor(), ...delayOf(20) });
    expect(claim.outlook().b1).toBe(status === 'released' ? 20 : EXPIRED);
    story.wait(1);
    expect([claim.outlook().b1, claim.derive().state.status]).toEqual([EXPIRED, status]);
  });
});

describe('when a veto is signed by another key than an item’s', () => {
  it('ignores every key of a device from which she has recovered that item', () => {
    const story = twoItems().wait(1).recover('a', 'second a', 'second').recover('b', 'second b', 'second').wait(1);
    expect(story.claim().approve().veto('b').outlook()).toEqual({ a1: VETOED, b1: VETOED });
    story.recover('a', 'third').wait(1);
    expect(story.claim().approve().veto('b').outlook()).toEqual({ a1: expect.any(Number), b1: VETOED });
  });

  it('counts an unknown key only if the item that it names is unknown too', () => {
    const claim = new Story().enrol('a').enrol('z', 'stranger').claim().approve().veto('z');
    expect(claim.outlook().a1).toEqual(expect.any(Number));
    claim.vetoes.push({ ...claim.vetoes[0]!, backupId: 'erased', isUnplaced: true });
    expect(claim.outlook().a1).toBe(VETOED);
  });
});

describe('a claim whose approvals have been cut off', () => {
  it.each([
    ['keeps its expiry if every item has its certificate', 3, 31],
    ['gets its whole time again if one item asks for more approvals', 5, 50],
  ])('by a lower quorum %s', (_, approvals, day) => {
    const story = new Story().enrol('a').enrol('b', 'phone', { recovery: { approvals } });
    const claim = story.claim().approve();
    story.wait(20).reshare({ size: FederationSize.of(5, 3, 4) });
    expect(claim.derive().state.expiresAt).toBe(START + day * DAY);
  });

  it('for theft does not show as released after a mere request', () => {
    const claim = new Story().enrol('a').claim().approve().open('a1', ['claimant']);
    claim.story.wait(2).reshare({ afterTheft: true });
    expect(claim.derive().state.status).toBe('open');
  });

  it('for theft does not show as released because the claim that it continues was', () => {
    const story = new Story().enrol('a');
    const first = story.heirs();
    const second = story.wait(30).heirs(first.open('a1'));
    story.wait(1).reshare({ afterTheft: true });
    expect([first, second].map((claim) => claim.derive().state.status)).toEqual(['released', 'open']);
  });
});

it('gives a continuation the earlier permission, also where several claims share the derived owners', () => {
  const story = new Story().enrol('a').wait(2).renew('a', willFor('thief'));
  const first = story.heirs().override('phone', START + DAY);
  const { record } = story.wait(90).heirs(first);
  const { membership, now } = story;
  const items = [...story.items.values()];
  const owners = deriveOwners(items, { kind: 'inheritance', claimIds: [] }, now);
  const { versions } = deriveClaim(record, { items, owners }, { membership, self: null, now });
  expect(versions.filter(({ isClaimable }) => isClaimable).map(({ manifestId }) => manifestId)).toEqual(['a1']);
});

it('does not count the take-over of a will as an opening that bars later versions', () => {
  const story = new Story().enrol('a').enrol('will', 'phone', { inheritance: willFor().inheritance });
  const claim = story.claim().approve();
  const { claimId } = claim;
  const takeOver = { ...story.wait(2).act('will', 'new'), claimId, manifestId: 'will1', isUnopened: true };
  Object.assign(story.item('will'), { ownerKey: 'new', takeOvers: [takeOver] });
  story.wait(1).renew('a');
  expect(claim.outlook().a2).toBe(4);
});
