import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../membership/federation-size.js';
import type { ClaimantFacts, ClaimantItem } from './claimant-facts.js';
import { findClaimantStep } from './claimant-step.js';
import { claimantMailTurns, withPeerProgress } from './claimant-turns.js';

const DAY = 86_400_000;
const OPEN: ClaimantFacts = {
  kind: 'inheritance',
  status: 'open',
  isAdmitted: true,
  approvals: 0,
  approvalsNeeded: 3,
  isApproved: false,
  delayEndsAt: null,
  expiresAt: 180 * DAY,
  holds: 0,
  hasOverride: false,
  items: [],
};
const APPROVED = { status: 'approved', approvals: 3, isApproved: true } as const;
const item = (changes: Partial<ClaimantItem> = {}): ClaimantItem => ({
  backupId: 'a',
  missing: null,
  opensAt: 30 * DAY,
  expiresAt: 120 * DAY,
  isOpened: false,
  ...changes,
});
const lacking = (missing: string) => ({ ...APPROVED, items: [item({ missing, opensAt: null })] });
const keyOf = (changes: Partial<ClaimantFacts>, day = 0) =>
  findClaimantStep({ ...OPEN, ...changes }, day * DAY)?.key ?? null;

describe('the mail about a backup without a sentence', () => {
  const recovery = { ...OPEN, ...APPROVED, kind: 'recovery', delayEndsAt: 7 * DAY, hasUnmatched: true } as const;

  it('asks for a match, and never says that no backup was found', () => {
    expect([keyOf(recovery, 1), keyOf(recovery, 8), keyOf({ ...APPROVED, hasUnmatched: true })]).toEqual(
      Array(3).fill('missing-match'),
    );
  });

  it('gives the date of a matched one, asks for no words, and mentions what is still unmatched', () => {
    const facts = { ...recovery, items: [item({ isMatched: true, isWordless: true, opensAt: 9 * DAY })] };
    expect([3, 9].map((day) => findClaimantStep(facts, day * DAY))).toMatchObject([
      { event: 'waiting', date: 9 * DAY, hasUnmatched: true },
      { event: 'ready', isWordless: true, hasUnmatched: true },
    ]);
  });
});

describe('the deadline of wills', () => {
  const released = { ...APPROVED, kind: 'recovery', status: 'released' } as const;
  const will = (status: 'ready' | 'expired' | 'taken-over', day: number) => ({
    status,
    readyAt: null,
    isLinked: true,
    expiresAt: day * DAY,
  });

  it.each([
    ['will-ready/0', 20, [will('taken-over', 50), will('ready', 44)]],
    ['will-ready/1', 60, [will('taken-over', 50), will('ready', 90)]],
    ['will-expiring/0', 45, [will('expired', 44), will('ready', 46)]],
    ['will-expired/0', 47, [will('expired', 44), will('expired', 46)]],
    ['will-expired/0', 45, [will('taken-over', 50), will('expired', 44)]],
    [null, 52, [will('expired', 44)]],
  ])('is %s on day %d', (key, day, wills) => {
    expect(keyOf({ ...released, wills }, day)).toBe(key);
  });

  it('is not followed by a reminder of an unopened backup once the claim has expired', () => {
    expect(keyOf({ ...released, items: [item()], wills: [will('expired', 180)] }, 188)).toBeNull();
  });
});

describe('the mail to a claimant after a restore', () => {
  const waiting = { ...APPROVED, items: [item()] };

  it('names no date while the node is paused', () => {
    expect([0, 31].map((day) => keyOf({ ...waiting, afterRestore: 'paused' }, day))).toEqual([null, null]);
  });

  it.each(['paused', 2.5 * DAY] as const)(
    'says once that the date is unknown, also from a node in state %s',
    (afterRestore) => {
      const steps = [3, 31].map((day) =>
        findClaimantStep({ ...OPEN, ...waiting, afterRestore, isDateUnknown: true }, day * DAY),
      );
      expect(steps).toMatchObject([3, 31].map(() => ({ key: 'undated', date: null, isDateUnknown: true })));
    },
  );

  it('says nothing of a wait before the approval', () => {
    expect(keyOf({ ...OPEN, afterRestore: 'paused', isDateUnknown: true }, 0)).toBe('admitted');
  });

  it('asks for a new claim if only an older version is left, unless the owner has stopped the claim', () => {
    const left = { ...APPROVED, needsNewClaim: true, afterRestore: DAY };
    expect([keyOf(left, 2), keyOf({ ...left, status: 'vetoed' }, 2)]).toEqual(['older', 'stopped']);
  });

  it('is sent again once the wait has restarted', () => {
    const keys = [0, 31].map((day) => keyOf({ ...waiting, afterRestore: 2.5 * DAY }, day));
    expect(keys).toEqual(['waiting/1/afresh/2', 'ready/1/afresh/2']);
  });
});

describe('the mail to a claimant after a new version', () => {
  const renewed = (renewals: number) => ({ ...APPROVED, items: [item({ renewals, opensAt: 58 * DAY })] });

  it.each(['recovery', 'inheritance'] as const)('says why a %s has a new date', (kind) => {
    const found = findClaimantStep({ ...OPEN, ...renewed(1), kind }, 31 * DAY);
    expect(found).toMatchObject({ event: 'renewed', date: 58 * DAY });
  });

  it('says again that the backup is ready, but only for a few versions', () => {
    const keys = [0, 1, 3, 4].map((count) => keyOf(renewed(count), 59));
    expect(keys).toEqual(['ready/1', 'ready/1/new/1', 'ready/1/new/3', 'ready/1/new/3']);
  });

  it('gives a pause or another backup as the reason for their own dates', () => {
    const eventOf = (changes: Partial<ClaimantFacts>) =>
      findClaimantStep({ ...OPEN, ...renewed(1), ...changes }, 0)?.event;
    expect(eventOf({ wasPaused: true })).toBe('paused');
    expect(eventOf({ items: [...renewed(1).items, item({ backupId: 'b' })] })).toBe('waiting');
  });
});

describe('the mail to a claimant after a reshare for theft', () => {
  const voidings = [{ cause: 'theft', since: { epoch: 3, at: 0 } }] as const;
  const voided = { ...APPROVED, voidings };

  it.each([0, 1])('says why approvals are needed again, with %i given since', (approvals) => {
    const found = findClaimantStep({ ...OPEN, voidings, voidedBy: 'theft', approvals }, 0);
    expect(found).toMatchObject({ event: 'voided', key: 'admitted/theft/3' });
  });

  it('asks nothing of a claimant who has already opened her backup', () => {
    expect(keyOf({ ...voided, status: 'released', isApproved: false, approvals: 0 }, 0)).toBe('admitted');
  });

  it('reports the new wait and its end, but repeats no ending', () => {
    const keys = [0, 31].map((day) => keyOf({ ...voided, items: [item()] }, day));
    expect(keys).toEqual(['waiting/1/theft/3', 'ready/1/theft/3']);
    expect(keyOf({ ...voided, status: 'withdrawn' }, 0)).toBe('withdrawn');
  });

  it('names a later lowering of a quorum while approvals are lacking, and repeats no wait for it', () => {
    const both = [...voidings, { cause: 'lower-quorum', since: { epoch: 4, at: 0 } }] as const;
    const found = findClaimantStep({ ...OPEN, voidings: both, voidedBy: 'lower-quorum' }, 0);
    expect(found).toMatchObject({ event: 'voided', cause: 'lower-quorum', key: 'admitted/lower-quorum/4' });
    expect(keyOf({ ...voided, voidings: both, items: [item()] }, 0)).toBe('waiting/1/theft/3');
  });
});

describe('the step that is mailed to a claimant', () => {
  const recovery = { ...APPROVED, kind: 'recovery', delayEndsAt: DAY } as const;
  const two = [item(), item({ backupId: 'b', opensAt: 60 * DAY })];

  it.each<[string | null, Partial<ClaimantFacts>, number]>([
    [null, { isAdmitted: false }, 0],
    [null, { isAdmitted: false, status: 'expired' }, 15],
    ['admitted', {}, 172],
    ['undecided', {}, 173],
    ['admitted', { approvals: 2 }, 0],
    ['approved', APPROVED, 0],
    ['approved', lacking('NOT_MATCHED'), 0],
    ['undecided', lacking('NOT_MATCHED'), 173],
    ['missing-name', { ...lacking('NOT_MATCHED'), isDeclined: true }, 0],
    ['missing-name', { ...lacking('NOT_MATCHED'), isDeclined: true }, 173],
    ['missing-documents', lacking('EVIDENCE_MISSING'), 0],
    ['missing-death-check', lacking('DEATH_UNCHECKED'), 0],
    ['missing-name', lacking('EXECUTOR_NOT_NAMED'), 0],
    ['missing-heirs', lacking('JOINS_TOO_FEW'), 0],
    ['waiting/1', { ...APPROVED, items: [item()] }, 29],
    ['waiting/0', { ...APPROVED, items: [item()], hasOverride: true }, 29],
    ['extended/1', { ...APPROVED, items: [item()], holds: 1 }, 29],
    ['ready/1', { ...APPROVED, items: [item()] }, 30],
    ['ready/1/held/1', { ...APPROVED, items: [item()], holds: 1 }, 30],
    ['extended/0/longer', { ...APPROVED, items: [item({ opensAtBeforeBounce: 15 * DAY })] }, 29],
    ['ready/1/longer', { ...APPROVED, items: [item({ opensAtBeforeBounce: 15 * DAY })] }, 30],
    ['expiring', { ...APPROVED, items: [item()] }, 113],
    ['waiting/2', { ...APPROVED, items: two }, 0],
    ['ready/1', { ...APPROVED, items: two }, 30],
    ['waiting/2', { ...APPROVED, status: 'released', items: [item({ isOpened: true }), two[1]!] }, 31],
    ['ready/2', { ...APPROVED, items: two }, 60],
    [null, { ...APPROVED, items: [item({ isOpened: true })] }, 113],
    ['stopped', { ...APPROVED, items: [item({ missing: 'CLAIM_VETOED' })] }, 30],
    ['expired', { ...APPROVED, items: [item({ missing: 'CLAIM_EXPIRED' })] }, 121],
    ['rejected', { status: 'rejected' }, 0],
    ['withdrawn', { status: 'withdrawn' }, 0],
    ['waiting', recovery, 0],
    ['missing-backup', recovery, 1],
    ['extended/0', { ...recovery, items: [item()] }, 1],
    ['missing-approvals', { ...recovery, ...lacking('NOT_APPROVED') }, 1],
  ])('is %s in case %#', (key, facts, day) => {
    expect(keyOf(facts, day)).toBe(key);
  });

  it.each([2, 3, 9])('takes four mails for an inheritance with %i approvals and as many items', (needed) => {
    const counts = Array.from({ length: needed }, (_, at) => at);
    const matched = { ...APPROVED, items: counts.map((at) => item({ backupId: String(at) })) };
    const voting = counts.map((approvals) => keyOf({ approvals, approvalsNeeded: needed }));
    expect(new Set([...voting, keyOf(APPROVED), ...[0, 29, 30, 31].map((day) => keyOf(matched, day))]).size).toBe(4);
  });

  it('has a bounded number of keys, however many approvals, holds and items there are', () => {
    const many = Array.from({ length: 40 }, (_, at) => at + 1);
    const items = many.map((day) => item({ backupId: String(day), opensAt: day * DAY }));
    const keys = many.flatMap((count) => [
      keyOf({ approvals: count, approvalsNeeded: 50 }),
      keyOf({ ...APPROVED, items, holds: count }),
      keyOf({ ...APPROVED, items: items.slice(0, count) }),
      keyOf({ ...APPROVED, items }, count),
    ]);
    expect(new Set(keys).size).toBe(11);
  });
});

describe('the end of a waiting period across the federation', () => {
  const size = FederationSize.of(5, 3, 3);
  const agreed = (...days: number[]) => {
    const peers = days.map((day) => [item({ opensAt: day * DAY })]);
    return (withPeerProgress([item()], peers, size)[0]?.opensAt ?? 0) / DAY;
  };

  it('is when it has ended on q nodes, assuming that silent nodes agree with this one', () => {
    expect([agreed(), agreed(60, 60), agreed(60, 60, 60), agreed(1, 1), agreed(1, 1, 1)]).toEqual([30, 30, 60, 30, 1]);
  });

  it.each([0, 1, 2, 3, 4, 5])(
    'is extended only when every quorum includes a mail bounce, with %i of 5 bounces',
    (bounces) => {
      const [own, ...peers] = [0, 1, 2, 3, 4].map((at) => [
        item(
          at < bounces ? { opensAt: 60 * DAY + at, opensAtBeforeBounce: 30 * DAY + at } : { opensAt: 30 * DAY + at },
        ),
      ]);
      const [{ opensAt, opensAtBeforeBounce } = item()] = withPeerProgress(own!, peers, size);
      const isLonger = bounces >= 3;
      expect([Math.floor(opensAt! / DAY), opensAtBeforeBounce !== undefined]).toEqual([isLonger ? 60 : 30, isLonger]);
    },
  );

  it('does not assume that silent guardians have recorded the bounce that this one has', () => {
    const own = item({ opensAt: 60 * DAY, opensAtBeforeBounce: 30 * DAY });
    expect(withPeerProgress([own], [], size)).toEqual([item()]);
  });

  it('no longer matters once a peer has released the backup', () => {
    expect(withPeerProgress([item()], [[item({ isOpened: true })]], size)[0]?.isOpened).toBe(true);
  });
});

describe('the order in which guardians mail a claimant', () => {
  it('varies by claim, and does not change when a guardian is missing', () => {
    const order = claimantMailTurns('AAAA', [1, 2, 3, 4, 5]);
    expect(claimantMailTurns('gAAA', [1, 2, 3, 4, 5])).not.toEqual(order);
    expect(claimantMailTurns('AAAA', [5, 4, 2, 1])).toEqual(order.filter((index) => index !== 3));
  });
});

it('mails the second item as ready, and no new wait, after the first has expired', () => {
  const first = { backupId: 'a', opensAt: 10, expiresAt: Infinity, isOpened: false };
  const approved = { kind: 'inheritance', status: 'approved', isAdmitted: true, isApproved: true } as const;
  const rest = {
    approvals: 3,
    approvalsNeeded: 3,
    delayEndsAt: null,
    expiresAt: Infinity,
    holds: 0,
    hasOverride: false,
  };
  const keyAt = (now: number, missing: string | null = null) => {
    const items = [
      { ...first, missing },
      { ...first, backupId: 'w', opensAt: 30, missing: null },
    ];
    return findClaimantStep({ ...approved, ...rest, items }, now)?.key;
  };
  const keys = [keyAt(0), keyAt(10), keyAt(20, 'CLAIM_EXPIRED'), keyAt(30, 'CLAIM_EXPIRED')];
  expect(keys).toEqual(['waiting/2', 'ready/1', 'waiting/2', 'ready/2']);
});

it('mails a disputed claim once without an override, and once with its date', () => {
  const stopped = { ...OPEN, ...lacking('CLAIM_VETOED'), status: 'vetoed' } as const;
  const steps = [undefined, { endsAt: null }, { endsAt: 90 * DAY }].map((dispute) =>
    findClaimantStep({ ...stopped, dispute }, 0),
  );
  expect(steps).toMatchObject([
    { key: 'stopped', isEnding: true },
    { key: 'disputed', isDisputed: true, isEnding: false, date: null },
    { key: 'overridden', isDisputed: true, isEnding: false, date: 90 * DAY },
  ]);
});
