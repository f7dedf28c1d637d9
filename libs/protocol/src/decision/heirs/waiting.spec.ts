import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { NOW } from '../../claims/claims.fixture.js';
import { FIRST } from '../../membership/members.fixture.js';
import { parseGuardianIndex } from '../../membership/federation-size.js';
import { approvalBy, certifiedBy, DAY, TERMS } from './heirs.fixture.js';
import { bounceInForce, firstWarning, waitingOf, waitingSince, type Certified, type WaitingFacts } from './waiting.js';

const { size } = FIRST.config;
const q = size.approvalThreshold;
const votes = Array.from({ length: q }, (_, at) => approvalBy(at + 1));
const standing = new Set(votes.map(({ vote }) => vote.statement.id));
const since = (certified: readonly Certified[], self: number | null = 5) =>
  waitingSince({ certified, standing, size, self: self === null ? null : parseGuardianIndex(self) });

describe("the start of the heirs' waiting period", () => {
  it("is the earlier of this node's time for the certificate and the q-th guardian's", () => {
    expect(since([])).toBeNull();
    expect(since([certifiedBy(5, 9, votes)])).toBe(9);
    const others = Array.from({ length: q }, (_, at) => certifiedBy(at + 1, 100 + at, votes));
    expect(since([certifiedBy(5, 9000, votes), ...others])).toBe(100 + q - 1);
    expect(since([certifiedBy(5, 9, votes), ...others])).toBe(9);
    expect(since(others, null)).toBe(100 + q - 1);
  });

  it('cannot be backdated by fewer than q guardians', () => {
    const liars = Array.from({ length: q - 1 }, (_, at) => [
      certifiedBy(at + 1, 0, votes),
      certifiedBy(at + 1, 1, votes),
    ]);
    expect(since(liars.flat())).toBeNull();
    expect(since([...liars.flat(), certifiedBy(5, 9000, votes)])).toBe(9000);
  });

  it('ignores a certified statement that relies on a retracted vote', () => {
    const gone = approvalBy(1, { check: 'copy' });
    expect(since([certifiedBy(5, 9, [gone])])).toBeNull();
  });
});

const facts = (changes: Partial<WaitingFacts> = {}): WaitingFacts => ({
  since: NOW,
  terms: TERMS,
  hasStandIn: false,
  isOwnerTold: true,
  signedBefore: NOW - 10 * DAY,
  openedAt: NOW,
  signedLast: NOW - 10 * DAY,
  holds: [],
  ...changes,
});

describe("the heirs' waiting period", () => {
  it("lasts as long as the owner's policy sets", () => {
    expect(waitingOf(facts())).toMatchObject({ until: NOW + 30 * DAY, reason: 'DELAY_NOT_OVER', isDoubled: false });
  });

  it.each<[string, Partial<WaitingFacts>]>([
    ['a stand-in claims', { hasStandIn: true }],
    ['no notice reached the owner', { isOwnerTold: false }],
    ['the owner never signed anything', { signedBefore: null }],
    ['the owner was silent for 400 days before', { signedBefore: NOW - 400 * DAY - 1 }],
    ['heirs claim through the recovery path', { terms: { ...TERMS, isThroughRecovery: true } }],
    ['several reasons apply together', { hasStandIn: true, isOwnerTold: false, signedBefore: null }],
  ])('is doubled exactly once when %s', (_, changes) => {
    expect(waitingOf(facts(changes))).toMatchObject({ until: NOW + 60 * DAY, isDoubled: true });
  });

  it('reports when it would end if the owner were notified', () => {
    const untold = { isOwnerTold: false };
    expect(waitingOf(facts(untold))).toMatchObject({ until: NOW + 60 * DAY, untilIfTold: NOW + 30 * DAY });
    expect(waitingOf(facts({ ...untold, hasStandIn: true })).untilIfTold).toBe(NOW + 60 * DAY);
  });

  it('reports why it is doubled', () => {
    const doubledBy = (changes: Partial<WaitingFacts>) => waitingOf(facts(changes)).doubledBy;
    expect(doubledBy({})).toEqual([]);
    expect(doubledBy({ hasStandIn: true, terms: { ...TERMS, isThroughRecovery: true } })).toEqual([
      'stand-in',
      'recovery-path',
    ]);
    expect(doubledBy({ isOwnerTold: false, signedBefore: null })).toEqual(['owner-not-told', 'owner-silent']);
  });

  it('is not doubled when the owner was silent for exactly 400 days', () => {
    expect(waitingOf(facts({ signedBefore: NOW - 400 * DAY })).isDoubled).toBe(false);
  });

  it('is a year at most when doubled, and never shorter than what the owner set', () => {
    const long = (days: number) => ({ terms: { ...TERMS, waitingSeconds: days * 86_400 }, hasStandIn: true });
    expect(waitingOf(facts(long(300))).until).toBe(NOW + 365 * DAY);
    expect(waitingOf(facts(long(365))).until).toBe(NOW + 365 * DAY);
  });

  it('ends at the latest of delay, notBefore, silence and holds, and reports the reason', () => {
    const notBefore = NOW + 100 * DAY;
    expect(waitingOf(facts({ terms: { ...TERMS, notBefore } }))).toMatchObject({
      until: notBefore,
      reason: 'DELAY_NOT_OVER',
    });
    const silence = { terms: { ...TERMS, silenceSeconds: 90 * 86_400 } };
    expect(waitingOf(facts({ ...silence, signedLast: NOW }))).toMatchObject({
      until: NOW + 90 * DAY,
      reason: 'OWNER_NOT_SILENT',
    });
    expect(waitingOf(facts({ ...silence, signedLast: null })).until).toBe(NOW + 30 * DAY);
    expect(waitingOf(facts({ holds: [NOW + 20 * DAY, NOW] }))).toMatchObject({ until: NOW + 34 * DAY, reason: 'HELD' });
  });

  it('leaves 90 days before expiry on every node, whether or not it notified the owner', async () => {
    const day = fc.integer({ min: 0, max: 200 });
    await fc.assert(
      fc.property(day, day, fc.array(day, { maxLength: 3 }), fc.boolean(), (waiting, silence, holds, hasStandIn) => {
        const terms = { ...TERMS, waitingSeconds: waiting * 86_400, silenceSeconds: silence * 86_400 };
        const common = { terms, hasStandIn, holds: holds.map((at) => NOW + at * DAY) };
        const [told, untold] = [true, false].map((isOwnerTold) => waitingOf(facts({ ...common, isOwnerTold })));
        expect(told!.expiresAt).toBe(untold!.expiresAt);
        expect(told!.expiresAt).toBeGreaterThanOrEqual(untold!.until + 90 * DAY);
      }),
    );
  });
});

describe('when mail to the owner has bounced', () => {
  const bouncedAt = NOW + DAY;

  it('restores the longer wait, whichever notifications were accepted', () => {
    const earlier = { since: NOW, expiresAt: NOW, heir: null, isSamePerson: true, isOwnerTold: true, holds: [] };
    for (const changes of [{}, { earlier }]) {
      expect(waitingOf(facts({ ...changes, bouncedAt }))).toEqual({
        ...waitingOf(facts({ isOwnerTold: false })),
        untilBeforeBounce: NOW + 30 * DAY,
      });
    }
  });

  it('adds nothing to a wait that is already doubled or over', () => {
    const untold = { isOwnerTold: false };
    expect(waitingOf(facts({ ...untold, bouncedAt }))).toEqual(waitingOf(facts(untold)));
    expect(waitingOf(facts({ hasStandIn: true, bouncedAt })).until).toBe(NOW + 60 * DAY);
    expect(waitingOf(facts({ bouncedAt: NOW + 60 * DAY - 1 })).until).toBe(NOW + 60 * DAY);
    expect(waitingOf(facts({ bouncedAt: NOW + 60 * DAY }))).toEqual(waitingOf(facts()));
  });

  it('applies to a claim unless a policy arrived between the bounce and its opening', () => {
    const withPolicyAt = (receivedAt: number, openedAt: number) => bounceInForce(10, [{ receivedAt }], openedAt);
    expect([withPolicyAt(5, 20), withPolicyAt(15, 8), withPolicyAt(25, 20), withPolicyAt(15, 20)]).toEqual([
      10,
      10,
      10,
      null,
    ]);
    expect(bounceInForce(null, [], 20)).toBeNull();
  });
});

it.each([
  ['before', -1, 40],
  ['with', 0, 40],
  ['after', 1, 30],
])(
  'gives a whole period after a warning on day 10 unless the guardian is new: it joined %s the certificate',
  (_, joined, day) => {
    expect(waitingOf(facts({ joinedAt: NOW + joined, toldAt: NOW + 10 * DAY })).until).toBe(NOW + day * DAY);
  },
);

it('counts a warning at the start of a continued claim before a late one of its continuation', () => {
  const earlier = {
    since: NOW,
    expiresAt: NOW + 150 * DAY,
    heir: null,
    isSamePerson: true,
    isOwnerTold: true,
    holds: [],
  };
  expect(waitingOf(facts({ earlier, since: NOW + 10 * DAY, toldAt: NOW + 20 * DAY })).until).toBe(NOW + 30 * DAY);
});

it('counts the owner as not warned if no warning reached her under either claim', () => {
  expect(firstWarning({ isOwnerTold: false }, { isOwnerTold: false })).toEqual({ isOwnerTold: false });
});
