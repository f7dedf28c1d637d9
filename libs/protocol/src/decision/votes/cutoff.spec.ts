import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../../membership/federation-size.js';
import { findForgottenAt } from '../../membership/forgotten.js';
import { endedStandstills, type Memory, memoryOf, WHOLE_MEMORY, withRestarts } from '../../membership/memory.js';
import { nameStateOf } from '../heirs/names.js';
import { type Claim, DAY, START, statementAt, Story, type Unsigned, willFor } from '../story.fixture.js';

const delay = (days: number, more: object = {}) => ({ recovery: { delaySeconds: days * 86_400, ...more } });
const heirs = willFor('notary', { waitingSeconds: 30 * 86_400 });
const day = (days: number): number => START + days * DAY;

/** A reshare from 3-of-5, after which every node vouches for its votes, as an outdated or dishonest one would. */
function resize(claim: Claim, n: number, q: number): Claim {
  const { story, votes, vouches } = claim;
  story.reshare({ size: FederationSize.of(n, q, q) });
  for (const { vote } of votes)
    vouches.push({ vouch: { by: story.by(vote.guardian), body: { voteId: vote.statement.id } }, knownAt: story.now });
  return claim;
}

describe('when a quorum is lowered', () => {
  it('counts no approval that was short of it, also after a further reshare, and gives the whole time again', () => {
    const story = new Story().enrol('a', 'phone', delay(1));
    const claim = story.claim().approve([1, 2]).reject(3);
    story.wait(25);
    expect(resize(claim, 3, 2).derive().state).toMatchObject({ status: 'open', expiresAt: day(55) });
    expect(resize(claim, 3, 2).derive().tally).toEqual({ approvals: new Map(), rejecters: new Set([3]) });
    story.wait(20);
    expect(claim.approve([1, 1]).outlook()).toEqual({ a1: 'NOT_APPROVED' });
    expect(claim.approve([2]).outlook()).toEqual({ a1: 46 });
  });

  it('carries approvals through a reshare that lowers nothing', () => {
    const claim = new Story().enrol('a', 'phone', delay(1)).claim().approve([1, 2]);
    expect(resize(claim, 5, 3).approve([3]).outlook()).toEqual({ a1: 1 });
  });

  it('keeps a complete quorum with its dates', () => {
    const story = new Story().enrol('a', 'phone', delay(10));
    const claim = story.claim().approve();
    story.wait(5);
    expect(resize(claim, 3, 2).outlook()).toEqual({ a1: 10 });
    expect(claim.derive().state.expiresAt).toBe(day(40));
  });

  it('does not meet her wish for every approval by the departure of those who withheld theirs', () => {
    const story = new Story().enrol('a', 'phone', delay(1, { approvals: 5 }));
    const claim = story.claim().approve([1, 2, 3, 4]);
    story.wait(30);
    expect(resize(claim, 4, 3).outlook()).toEqual({ a1: 'NOT_APPROVED' });
    story.wait(29);
    expect(claim.approve([1, 2, 3]).outlook()).toEqual({ a1: 'NOT_APPROVED' });
    expect(claim.approve([4]).outlook()).toEqual({ a1: 60 });
  });

  it('counts no match that was short of it, even once its guardian has approved again', () => {
    const claim = new Story().enrol('a', 'phone', heirs).claim('inheritance').approve().match([1, 2]);
    expect(resize(claim, 3, 2).approve([1, 2]).outlook()).toEqual({ a1: 'NOT_MATCHED' });
    expect(claim.match([1]).outlook()).toEqual({ a1: 'NOT_MATCHED' });
    expect(claim.match([2]).warn().outlook()).toEqual({ a1: 30 });
  });

  it('asks again for the matches of a will that were short of it', () => {
    const story = new Story().enrol('will', 'phone', { inheritance: heirs.inheritance });
    const claim = story.claim().approve();
    const matches: Unsigned[] = [];
    claim.changes = { wills: { matches, warnedAt: new Map() } };
    const match = (...guardians: number[]) => {
      const signed = { backupId: 'will', ownerKey: 'phone', issuedAt: story.now, knownAt: story.now };
      matches.push(...guardians.map((index) => ({ ...signed, by: story.by(index) })));
      return claim.derive().wills[0];
    };
    match(1, 2);
    resize(claim, 3, 2).approve([1, 2]);
    expect(match()).toMatchObject({ link: 'match', matchedBy: [], readyAt: null });
    expect(match(1)).toMatchObject({ matchedBy: [1], readyAt: null });
    expect(match(2)).toMatchObject({ matchedBy: [1, 2], readyAt: day(90) });
  });

  it('asks again for the confirmations of a name that were short of it', () => {
    const claim = new Story().claim().approve();
    const confirmations: Unsigned[] = [];
    const confirm = (...guardians: number[]) => {
      const body = { claimId: claim.claimId, nameDigest: 'name', issuedAt: START };
      for (const index of guardians)
        confirmations.push({ confirmation: { by: claim.story.by(index), body }, knownAt: START });
      return nameStateOf('name', { ...claim.record, confirmations });
    };
    confirm(1, 2);
    resize(claim, 3, 2).approve([1, 2]);
    expect(confirm()).toMatchObject({ confirmedBy: [], searchedSince: null, hasLapsed: true });
    expect(confirm(1, 2)).toMatchObject({ confirmedBy: [1, 2], searchedSince: START });
  });
});

function remember(story: Story, memory: Memory): Story {
  story.membership = story.membership.with({ own: { ...story.membership.own, memory } });
  return story;
}
const restartWaits = (story: Story) =>
  remember(story, withRestarts(memoryOf(story.membership), [story.now], story.now));

/** Guardians are restored by declaration. One acknowledger's clock is far behind, and another's far ahead. */
function declare(story: Story, ...guardians: number[]): Story {
  for (const index of guardians) {
    const { instances, current } = story.membership;
    const generation = story.membership.generationOf(current.epoch, index) + 1;
    const proof = [story.now, 1, 2 * START].map(statementAt);
    const instance: Unsigned = { epoch: current.epoch, index, generation, isAttended: true, proof };
    story.membership = story.membership.with({ instances: [...instances, instance] });
  }
  return story;
}

describe('when guardians restart all waits', () => {
  it('voids the approvals and matches from before the restore, and gives the whole time again', () => {
    const story = new Story().enrol('a', 'phone', heirs);
    const [recovery, inheritance] = [story.claim().approve(), story.heirs()];
    declare(story.wait(10), 1, 2, 3);
    expect(recovery.derive().state.status).toBe('approved');
    restartWaits(story.wait(10));
    expect(recovery.derive().state).toMatchObject({ status: 'open', expiresAt: day(50) });
    expect(inheritance.approve().outlook()).toEqual({ a1: 'NOT_MATCHED' });
    expect(inheritance.match().outlook()).toEqual({ a1: 50 });
  });

  it('keeps the new approvals when another operator restarts later', () => {
    const story = new Story().enrol('a', 'phone', delay(1));
    const claim = restartWaits(declare(story, 1, 2, 3).wait(1))
      .claim()
      .approve();
    restartWaits(story.wait(2));
    expect(claim.outlook()).toEqual({ a1: 10 });
  });

  it('lets one guardian void approvals once, however often he declares, but a second fire again', () => {
    const story = new Story();
    restartWaits(declare(story.wait(1), 1));
    for (let round = 0; round < 20; round++) restartWaits(declare(story.wait(1), 1));
    expect(findForgottenAt(story.membership)).toBe(day(1));
    restartWaits(declare(story.wait(1), 2, 3, 4));
    restartWaits(declare(story.wait(1), 2, 3, 4));
    expect(findForgottenAt(story.membership)).toBe(day(23));
  });

  it('keeps a report of a stolen key', () => {
    const story = new Story().enrol('a', 'phone', delay(1));
    story.claim().approve().override('phone', START);
    const before = story.claim().approve().derive().versions[0]?.overrides;
    restartWaits(declare(story.wait(1), 1, 2, 3));
    expect(before).toHaveLength(1);
    expect(story.claim().approve().derive().versions[0]?.overrides).toEqual(before);
  });
});

describe('while restored guardians stand still', () => {
  const standStill = (story: Story, from: number, to: number | null) =>
    remember(story, { ...WHOLE_MEMORY, standstills: [{ from: day(from), to: to === null ? null : day(to) }] });

  it('no time of a claim passes, whether it is undecided, recovers or inherits', () => {
    const story = new Story().enrol('a', 'phone', heirs);
    const claims = [story.claim().approve([1]), story.claim().approve(), story.heirs()];
    const expiries = () => claims.map((claim) => (claim.derive().state.expiresAt - START) / DAY);
    expect(expiries()).toEqual([30, 31, 180]);
    standStill(story.wait(220), 20, null);
    expect(expiries()).toEqual([230, 231, 380]);
    standStill(story.wait(5), 20, 220);
    expect(expiries()).toEqual([230, 231, 380]);
    expect(claims.slice(1).map((claim) => claim.outlook())).toEqual([{ a1: 1 }, { a1: 30 }]);
  });

  it('nothing revives that had expired', () => {
    const story = new Story().enrol('a', 'phone', delay(1)).enrol('b', 'phone', delay(60));
    const claim = story.claim().approve();
    standStill(story.wait(100), 32, null);
    expect(claim.outlook()).toEqual({ a1: 'CLAIM_EXPIRED', b1: 60 });
  });

  it('a newcomer takes over the standstill that t guardians report', () => {
    const until = (to: number) => ({ ...WHOLE_MEMORY, standstills: [{ from: 0, to }] });
    const others = [until(99), until(98), until(10), until(9)];
    expect(endedStandstills(WHOLE_MEMORY, others, FederationSize.defaults(5), 100)).toEqual([{ from: 0, to: 10 }]);
  });
});
