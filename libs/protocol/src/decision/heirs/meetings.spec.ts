import { describe, expect, it } from '@jest/globals';
import { CLAIM_ID, NOW, voteOf } from '../../claims/claims.fixture.js';
import { parseGuardianIndex } from '../../membership/federation-size.js';
import { FIRST } from '../../membership/members.fixture.js';
import { ballotsOf, type KnownVote } from '../votes/vote.js';
import { DAY } from './heirs.fixture.js';
import { findSeenAlive, isDeathBeforeMeeting, isRefuted, lastMeetingAt, type Meeting } from './meetings.js';

const { size } = FIRST.config;
const day = (number: number) => NOW + number * DAY;
const first = (count: number) => Array.from({ length: count }, (_, at) => at + 1);
const Q = size.approvalThreshold;
const approval = (index: number, issuedAt = day(index), knownAt = issuedAt) => ({
  vote: voteOf(index, 'approve', { issuedAt }),
  knownAt,
});
const again = (guardian: number, at: number) => ({ guardian, issuedAt: at, knownAt: at });
/** Guardian 1 meets her on day 1, guardian 2 on day 2, and so on. */
const QUORUM = first(Q).map((index) => approval(index));
const seen = (votes: KnownVote[], later: Meeting[] = []) =>
  findSeenAlive({ claimId: CLAIM_ID, ballots: ballotsOf(votes, [], FIRST.membership) }, later);

describe('findSeenAlive', () => {
  it('finds nothing below a quorum, also with a duplicate or a withdrawn approval', () => {
    expect(seen(QUORUM.slice(1))).toBeNull();
    expect(seen([...QUORUM.slice(1), approval(2, day(9))])).toBeNull();
    expect(seen([...QUORUM, { vote: voteOf(1, 'reject'), knownAt: day(9) }])).toBeNull();
  });

  it('dates the quorum from its last approval, which one later signer does not move', () => {
    const found = seen([...QUORUM, approval(Q + 1, day(20))], [again(1, day(30))])!;
    expect([found.byQuorum, found.lastBy.get(1), found.lastBy.get(2)]).toEqual([day(Q), day(30), day(2)]);
    expect(lastMeetingAt(found)).toBe(day(30));
  });

  it('moves the date once a quorum has met her again, and ignores a guardian who does not approve', () => {
    const found = seen(
      QUORUM,
      first(Q + 1).map((index) => again(index, day(20 + index))),
    )!;
    expect([found.byQuorum, lastMeetingAt(found)]).toEqual([day(21), day(20 + Q)]);
  });

  it.each([
    [day(50), day(9)],
    [day(9), day(50)],
  ])('takes the earlier of signing at %d and arrival at %d', (issuedAt, knownAt) => {
    expect(seen([...QUORUM.slice(1), approval(1, issuedAt, knownAt)])!.byQuorum).toBe(day(9));
  });
});

describe('isRefuted', () => {
  const T = size.recoverThreshold;
  it.each([
    ['rejects a claim from before the quorum without having met her', Q + 1, day(Q) - 1, [], true],
    ['leaves a later claim', Q + 1, day(Q), [], false],
    ['rejects a claim from before its own second meeting', 1, day(29), [], true],
    ['leaves a claim from before one colleague’s second meeting', 2, day(29), [], false],
    ['leaves the claim after its own finding', 1, NOW, [1], false],
    ['rejects despite t − 1 findings and a duplicate', Q + 1, NOW, [1, ...first(T - 1)], true],
    ['believes t findings', Q + 1, NOW, first(T), false],
    ['trusts its own meeting over t findings', 1, NOW, first(T + 1).slice(1), true],
  ])('%s', (_, self, openedAt, findings, expected) => {
    const claim = {
      openedAt,
      size,
      self: parseGuardianIndex(self),
      otherPersonBy: findings.map((each) => parseGuardianIndex(each)),
    };
    expect(isRefuted(claim, seen(QUORUM, [again(1, day(30))])!)).toBe(expected);
  });
});

it('counts a death as earlier than a meeting only once its day is over in every time zone', () => {
  const at = (time: string) => isDeathBeforeMeeting('2030-03-01', { lastBy: new Map(), byQuorum: Date.parse(time) });
  expect([at('2030-03-02T11:59:59Z'), at('2030-03-02T12:00:00Z')]).toEqual([false, true]);
});
