import { describe, expect, it } from '@jest/globals';
import { unavailableBackups } from '../claims/unavailable-backups.js';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import { findInheritedRestarts, type Memory, memoryOf, WHOLE_MEMORY, withRestarts } from '../membership/memory.js';
import { lostRenewalsOf } from '../repair/hidden-versions.js';
import { closedAt, isKeptAfterRestore } from './erasure.js';
import { droppedRenewals } from './owner/lost-renewals.js';
import { type Claim, DAY, QUORUM, START, Story, willFor } from './story.fixture.js';
import { willStatusOf } from './will-take-over.js';

const delay = (days: number) => ({ recovery: { delaySeconds: days * 86_400 } });
const heirs = (more: object = {}, heir = 'notary') => willFor(heir, { waitingSeconds: 30 * 86_400, ...more });

function remember(story: Story, memory: Memory): Story {
  story.membership = story.membership.with({ own: { ...story.membership.own, memory } });
  return story;
}
const pause = (story: Story) => remember(story, { ...memoryOf(story.membership), knownUntil: START });
const restartWaits = (story: Story) =>
  remember(story, withRestarts(memoryOf(story.membership), [story.now], story.now));

describe('the restarts that a node takes over', () => {
  const gap = { knownUntil: 1, restarts: [] };
  const since = (...restarts: number[]) => ({ knownUntil: null, restarts });

  it.each<[string, Memory[], number[] | null]>([
    ['are unknown with n − q whole guardians', [since(), since(), gap, gap, gap], null],
    ['are none with one more', [since(), since(), since(), gap], []],
    ['ignore n − q guardians who claim one', [since(9), since(9), since(), since(), since()], []],
    ['include that of a guardian who is needed', [since(), since(5), since()], [5]],
    ['are those of the last needed guardian', [since(9), since(1, 7), since(5), since(6)], [1, 7]],
  ])('%s, in 3-of-5', (_, reports, expected) => {
    const byIndex = new Map(reports.map((each, at) => [parseGuardianIndex(at + 1), each]));
    expect(findInheritedRestarts(byIndex, FederationSize.defaults(5))).toEqual(expected);
  });

  it('are unknown in 3-of-4 with two whole guardians, since the other two may have blocked a claim', () => {
    const of = (...reports: Memory[]) => new Map(reports.map((each, at) => [parseGuardianIndex(at + 1), each]));
    expect(findInheritedRestarts(of(since(), since(), gap, gap), FederationSize.defaults(4))).toBeNull();
    expect(findInheritedRestarts(of(since(), since(), since(5), gap), FederationSize.defaults(4))).toEqual([5]);
  });

  it('are never in the future', () => expect(withRestarts(since(3), [3, 99], 10).restarts).toEqual([3, 10]));
});

describe('when guardians restart all waits on day 20', () => {
  it('restarts each delay, for at least a week, also for a new claim', () => {
    const story = new Story().enrol('a', 'phone', delay(0)).enrol('b', 'phone', delay(10));
    const claim = story.claim().approve();
    restartWaits(story.wait(20));
    expect(claim.outlook()).toEqual({ a1: 27, b1: 30 });
    const later = story.wait(1).claim().approve();
    expect(later.outlook()).toEqual({ a1: 27, b1: 31 });
    expect(later.derive().state.delayEndsAt).toBe(START + 27 * DAY);
    expect(story.wait(9).claim().approve().outlook()).toEqual({ a1: 30, b1: 40 });
  });

  it('restarts again after a second fire, but revives no wait that has expired', () => {
    const story = new Story().enrol('a', 'phone', delay(1)).enrol('b', 'phone', delay(60));
    const claim = story.claim().approve();
    restartWaits(restartWaits(story.wait(20)).wait(30));
    expect(claim.outlook()).toEqual({ a1: 57, b1: 110 });
    restartWaits(story.wait(50));
    expect(claim.outlook()).toEqual({ a1: 'CLAIM_EXPIRED', b1: 160 });
  });

  it('makes a claim that it has prolonged wait for a new item', () => {
    const story = new Story().enrol('a', 'phone', delay(1));
    const claim = story.claim().approve();
    restartWaits(story.wait(20)).wait(25).enrol('b', 'phone', delay(2));
    expect(claim.outlook()).toEqual({ a1: 27, b1: 47 });
  });

  it("restarts the heirs' period, also in a continuation, and the required silence", () => {
    const story = new Story().enrol('a', 'phone', heirs()).enrol('b', 'phone', heirs({ silenceSeconds: 100 * 86_400 }));
    const claim = story.heirs();
    restartWaits(story.wait(20));
    expect(claim.warn().outlook()).toEqual({ a1: 50, b1: 120 });
    expect(story.wait(1).heirs(claim).outlook()).toEqual({ a1: 50, b1: 120 });
  });

  it("holds back a will's take-over until then, and restarts its wait", () => {
    const story = new Story()
      .enrol('a')
      .enrol('will', 'phone', { inheritance: heirs({ waitingSeconds: 10 * 86_400 }).inheritance });
    const claim = story.claim().approve();
    claim.changes = { wills: { matches: [], warnedAt: new Map([['will', START]]) } };
    const status = () => willStatusOf(claim.derive().state, claim.derive().wills[0]!, story.now);
    story.wait(5).recover('a', 'new', claim.claimId).wait(15);
    expect(status()).toBe('ready');
    pause(story);
    expect(status()).toBe('waiting');
    restartWaits(story);
    expect(claim.derive().wills[0]!.readyAt).toBe(START + 30 * DAY);
  });

  it('erases nothing for another week', () => {
    const story = restartWaits(new Story().enrol('a').wait(20));
    const isKept = (day: number, memory = memoryOf(story.membership)) => isKeptAfterRestore(memory, START + day * DAY);
    expect([isKept(26.9), isKept(27)]).toEqual([true, false]);
    expect([isKept(0, WHOLE_MEMORY), isKept(999, memoryOf(pause(story).membership))]).toEqual([false, true]);
    expect(isKept(999, { ...WHOLE_MEMORY, isInDoubt: true })).toBe(true);
  });
});

describe('a paused node', () => {
  it('shows waits that are over as running, and keeps their dates for the owner', () => {
    const story = new Story().enrol('a', 'phone', { ...heirs(), ...delay(20) });
    const claims = [story.claim().approve(), story.heirs()];
    pause(story.wait(40));
    expect(claims.map((claim) => claim.outlook())).toEqual([{ a1: 47 }, { a1: 47 }]);
    expect(claims.map((claim) => claim.version('a1').state)).toMatchObject(
      [20, 30].map((day) => ({ status: 'waiting', heldSince: START + day * DAY })),
    );
  });
});

describe('a lost renewal', () => {
  const votesOf = (story: Story, guardians = QUORUM) =>
    guardians.map((index) => ({ manifestId: 'a2', by: story.by(index), at: story.now }));
  /** Renewed on day 1, and lost by day 99. */
  const lost = (first: object, second: object) =>
    new Story().enrol('a', 'phone', first).wait(1).renew('a', second).erase('a2').wait(98);
  function drop(story: Story): Story {
    story.item('a').dropped = droppedRenewals(votesOf(story), story.membership);
    return story.wait(1);
  }
  const reasonsOf = (claim: Claim) =>
    unavailableBackups(claim.kind, claim.derive().versions, []).map(({ reason }) => reason);

  it('is dropped by q distinct guardians of one config, and a repeated vote moves no date', () => {
    const story = new Story();
    const [two, third] = [votesOf(story, [1, 2, 2]), votesOf(story.wait(1), [3])];
    const again = votesOf(story.wait(1), [3]);
    const others = [{ ...third[0]!, manifestId: 'a3' }, ...votesOf(story.reshare(), [3])];
    expect(droppedRenewals([...two, ...others], story.membership).size).toBe(0);
    expect([...droppedRenewals([...two, ...third, ...again], story.membership)]).toEqual([['a2', START + DAY]]);
  });

  it('hides its predecessor until then, which afterwards opens only to new claims and is not erased', () => {
    const story = lost(delay(1), delay(1));
    const old = story.claim().approve();
    expect(reasonsOf(old)).toEqual(['damaged']);
    const next = drop(story).claim().approve();
    expect([old.outlook(), reasonsOf(old)]).toEqual([{ a1: 'BACKUP_SUPERSEDED' }, ['expired']]);
    expect([next.outlook(), next.version('a1').isOlder]).toEqual([{ a1: 101 }, true]);
    expect(closedAt(story.item('a'), story.item('a').versions[0]!)).toBeNull();
  });

  it.each([
    [1, 9],
    [9, 1],
  ])('leaves the stricter of the delays %d and %d, until the owner changes it', (first, second) => {
    const story = drop(lost(delay(first), delay(second)));
    expect(story.claim().approve().outlook()).toEqual({ a1: 109 });
    expect(story.change('a', delay(2)).wait(10).claim().approve().outlook()).toEqual({ a1: 112 });
  });

  it('lets a continuation inherit no waiting from the time in which its predecessor was hidden', () => {
    const story = new Story().enrol('a', 'phone', heirs());
    const first = story.heirs();
    drop(story.wait(1).renew('a').erase('a2').wait(19));
    expect(story.heirs(first).outlook()).toEqual({ a1: 50 });
  });

  it('is closed on a node that still holds it, where its predecessor opens too', () => {
    const story = drop(new Story().enrol('a').wait(1).renew('a').wait(98));
    expect(story.claim().approve().outlook()).toEqual({ a1: 101, a2: 'BACKUP_SUPERSEDED' });
  });

  it('keeps out an heir whom it had replaced or removed', () => {
    expect(
      drop(lost(heirs(), heirs({}, 'sister')))
        .heirs()
        .outlook(),
    ).toEqual({ a1: 'EXECUTOR_NOT_NAMED' });
    const story = drop(lost(heirs(), delay(9)));
    expect([story.heirs().outlook(), story.claim().approve().outlook()]).toEqual([{}, { a1: 109 }]);
  });

  describe('that undid a deletion', () => {
    const undone = () => new Story().enrol('a', 'phone', delay(1)).wait(1).delete('a').wait(1).renew('a').erase('a2');
    const offeredIn = (story: Story) => {
      const holdings = new Map(QUORUM.map((index) => [parseGuardianIndex(index), { committed: [], intact: ['a1'] }]));
      return lostRenewalsOf(story.item('a'), holdings, story.membership.current, story.now);
    };

    it('brings its predecessor back undeleted', () => {
      const story = undone().wait(97);
      expect(offeredIn(story)).toEqual(['a2']);
      expect(drop(story).claim().approve().outlook()).toEqual({ a1: 101 });
      expect(closedAt(story.item('a'), story.item('a').versions[0]!)).toBeNull();
    });

    it('leaves a later deletion in force, even on a node that received the renewal last', () => {
      const story = undone().wait(1).delete('a').wait(96);
      Object.assign(story.item('a').commits[1]!, { receivedAt: story.now });
      expect(offeredIn(story)).toEqual([]);
      expect(drop(story).claim().approve().version('a1').deletedAt).toBe(START + 3 * DAY);
    });

    it("leaves the deletion in force once an override shows that the renewal was a thief's", () => {
      const story = drop(undone().wait(97));
      const claim = story.claim().approve();
      claim.override('phone', START + 1.5 * DAY);
      story.wait(8);
      expect(claim.version('a1').deletedAt).toBe(START + DAY);
    });
  });

  it('locks its predecessor on a node that lacks its conditions', () => {
    const story = drop(lost(delay(1), delay(9)));
    story.item('a').policies.pop();
    expect(story.claim().approve().version('a1').lacksPolicy).toBe(true);
  });

  it('is offered only if a restore followed it, its loss is certain, and its predecessor can open', () => {
    const story = lost(delay(1), delay(1));
    const offered = (held: string, restoredAt = story.now) => {
      const holdings = held
        .split(' ')
        .map((ids, at) => [parseGuardianIndex(at + 1), { committed: [], intact: ids.split(',') }] as const);
      return lostRenewalsOf(story.item('a'), new Map(holdings), story.membership.current, restoredAt);
    };
    expect([offered('a1 a1 a1 a2 a2'), offered('a1 a1 a1')]).toEqual([['a2'], ['a2']]);
    expect([offered('a1 a1 a1,a2 a2'), offered('a1 a1 - a2 a2'), offered('a1 a1 a1', START)]).toEqual([[], [], []]);
    story.delete('a');
    expect(offered('a1 a1 a1')).toEqual([]);
  });
});
