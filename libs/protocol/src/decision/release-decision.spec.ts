import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { CLAIM_ID, NOW, voteOf } from '../claims/claims.fixture.js';
import { LIMITS } from '../limits.js';
import { EPOCHS } from '../membership/members.fixture.js';
import { releaseDecision, type ReleaseFacts } from './release-decision.js';
import { backupState, type BackupState } from './status/backup-state.js';
import { claimState } from './status/claim-state.js';
import { ballotsOf, type KnownVote } from './votes/vote.js';

const HOUR = 3_600_000;
const MONTH = LIMITS.claimLifetimeSeconds * 1000;

/** The inputs that a test case can vary. */
interface Given {
  readonly votes: readonly KnownVote[];
  readonly now: number;
  readonly vetoed?: boolean;
  readonly isWithdrawn?: boolean;
  readonly released?: boolean;
  readonly delaySeconds?: number;
  readonly approvals?: number;
  /** Delay of another backup of the same identity, seconds. */
  readonly slower?: number;
  readonly change?: Partial<ReleaseFacts>;
}

describe.each(EPOCHS)('the release decision in epoch $epoch', (federation) => {
  const { membership, config, indexes } = federation;
  const q = config.size.approvalThreshold;
  const votes = (count: number, decision: 'approve' | 'reject' = 'approve'): KnownVote[] =>
    indexes.slice(0, count).map((index) => ({ vote: voteOf(index, decision, {}, federation), knownAt: NOW }));

  const factsOf = (given: Given): ReleaseFacts => {
    const { vetoed = false, isWithdrawn = false, released = false, delaySeconds = 3600, approvals = 0, now } = given;
    const ballots = ballotsOf(given.votes, [], membership);
    const stateWith = (seconds: number): BackupState => {
      const terms = { approvals, delaySeconds: seconds };
      return backupState({ claimId: CLAIM_ID, ballots, terms, vetoed, released, now });
    };
    const backup = stateWith(delaySeconds);
    const backups = given.slower === undefined ? [backup] : [backup, stateWith(given.slower)];
    const common = { claimId: CLAIM_ID, kind: 'recovery', ballots } as const;
    const state = claimState({
      ...common,
      isWithdrawn,
      openedAt: NOW,
      admittedAt: null,
      backups,
      defaultDelaySeconds: 3600,
      now,
    });
    const verdictFacts = { isPractice: false, status: state.status, state, backup, isClaimable: true };
    return { ...common, ...verdictFacts, ...given.change };
  };
  const decide = (given: Given) => releaseDecision(factsOf(given), given.now);
  const due = NOW + HOUR;

  it('is allowed with the certificate once the delay is over, to the millisecond', () => {
    const verdict = decide({ votes: votes(q), now: due });
    expect(verdict.allowed && verdict.certificate.approvals.map(({ guardian }) => guardian)).toEqual(
      indexes.slice(0, q),
    );
    expect(decide({ votes: votes(q), now: due, released: true }).allowed).toBe(true);
  });

  it('stays allowed for 30 days after the longer of its own delay and the federation’s, to the millisecond', () => {
    for (const [delaySeconds, end] of [
      [0, due],
      [7200, due + HOUR],
    ] as const) {
      const given = { votes: votes(q), delaySeconds, slower: 9 * 86_400 };
      expect(decide({ ...given, now: end + MONTH }).allowed).toBe(true);
      expect(decide({ ...given, now: end + MONTH + 1 })).toMatchObject({ code: 'CLAIM_EXPIRED' });
    }
  });

  it.each<[string, Given, string, object]>([
    ['CLAIM_IS_PRACTICE', { votes: votes(q), now: due, change: { isPractice: true } }, 'practice', {}],
    ['CLAIM_REJECTED', { votes: votes(config.size.rejectionsToClose, 'reject'), now: due }, 'rejections', {}],
    ['CLAIM_REJECTED', { votes: votes(q), now: due, change: { status: 'rejected' } }, 'an earlier rejection', {}],
    ['CLAIM_WITHDRAWN', { votes: votes(q), now: due, isWithdrawn: true }, 'its withdrawal', {}],
    ['CLAIM_WITHDRAWN', { votes: votes(q), now: due, change: { status: 'withdrawn' } }, 'an earlier withdrawal', {}],
    [
      'CLAIM_WITHDRAWN',
      { votes: votes(q), now: due, isWithdrawn: true, released: true },
      'a withdrawal after a release',
      {},
    ],
    ['CLAIM_EXPIRED', { votes: votes(q), now: due + MONTH + 1 }, 'its expiry', {}],
    ['CLAIM_EXPIRED', { votes: votes(q - 1), now: NOW + MONTH + 1 }, 'its expiry without a certificate', {}],
    ['CLAIM_EXPIRED', { votes: votes(q), now: due, change: { status: 'expired' } }, 'an earlier expiry', {}],
    ['CLAIM_EXPIRED', { votes: votes(q), now: due + MONTH + 1, slower: 9 * 86_400 }, 'its expiry for this backup', {}],
    ['BACKUP_SUPERSEDED', { votes: votes(q), now: due, change: { isClaimable: false } }, 'a newer version', {}],
    [
      'NOT_APPROVED',
      { votes: votes(q - 1), now: due, change: { isClaimable: false } },
      'q − 1 approvals on a superseded version',
      { approvals: q - 1 },
    ],
    ['NOT_APPROVED', { votes: votes(q - 1), now: due }, 'q − 1', { approvals: q - 1, approvalsNeeded: q }],
    [
      'NOT_APPROVED',
      { votes: votes(q), now: due, approvals: q + 1 },
      'fewer than the policy asks',
      { approvals: q, approvalsNeeded: q + 1 },
    ],
    [
      'NOT_MATCHED',
      { votes: votes(q), now: due, approvals: q + 1, change: { isUnmatched: true } },
      'too few matches',
      {},
    ],
    ['BACKUP_NOT_FOUND', { votes: votes(q), now: due, change: { backup: null } }, 'no such backup', {}],
    ['CLAIM_VETOED', { votes: votes(q), now: due, vetoed: true }, 'a veto', {}],
    ['DELAY_NOT_OVER', { votes: votes(q), now: due - 1 }, 'an hour less a millisecond', { releasableAt: due }],
  ])('is rejected with %s', (code, given, _, details) => {
    expect(decide(given)).toMatchObject({ allowed: false, code, details });
  });

  it('does not reveal whether a backup exists or is vetoed before there is a certificate', () => {
    const few = votes(q - 1);
    const missing = decide({ votes: few, now: due, change: { backup: null } });
    expect(missing).toEqual(decide({ votes: few, now: due }));
    expect(missing).toEqual(decide({ votes: few, now: due, vetoed: true }));
  });

  it('is only ever allowed with q standing approvals, no veto and an elapsed delay', async () => {
    // Weighted towards release: with uniform choices almost no run has a quorum, and the property checks nothing.
    const rarely = fc.nat(7).map((drawn) => drawn === 7);
    const voters = fc
      .tuple(
        fc.shuffledSubarray([...indexes.keys()], { minLength: q - 1 }),
        fc.array(fc.nat(indexes.length - 1), { maxLength: 3 }),
      )
      .map((lists) => lists.flat());
    const voteBy = (nth: number) => fc.record({ nth: fc.constant(nth), reject: rarely, after: fc.nat(72) });
    const given = fc.record({
      cast: voters.chain((all) => fc.tuple(...all.map(voteBy))),
      hours: fc.oneof(fc.nat(200), fc.nat(2000)),
      vetoed: rarely,
      approvals: fc.nat(6),
      delaySeconds: fc.nat(200_000),
      isPractice: rarely,
    });
    const outcomes = new Set<string>();
    const signed = (decision: 'approve' | 'reject') => indexes.map((index) => voteOf(index, decision, {}, federation));
    const [approvals, rejections] = [signed('approve'), signed('reject')];
    await fc.assert(
      fc.property(given, ({ cast, hours, isPractice, ...rest }) => {
        const now = NOW + hours * HOUR;
        const known = cast.map(({ nth, reject, after }) => ({
          vote: (reject ? rejections : approvals)[nth]!,
          knownAt: NOW + after * HOUR,
        }));
        const verdict = decide({ ...rest, votes: known, now, change: { isPractice } });
        const rejecters = new Set(cast.filter(({ reject }) => reject).map(({ nth }) => nth));
        const standing = new Set(cast.map(({ nth }) => nth).filter((nth) => !rejecters.has(nth)));
        const needed = config.size.effectiveApprovals(rest.approvals);
        outcomes.add(verdict.allowed ? 'allowed' : verdict.code);
        if (!verdict.allowed) return;
        expect([isPractice, rest.vetoed]).toEqual([false, false]);
        expect(standing.size).toBeGreaterThanOrEqual(needed);
        expect(verdict.certificate.approvals).toHaveLength(standing.size);
        // The delay cannot start before enough distinct guardians have approved.
        const approving = cast.filter(({ reject }) => !reject).toSorted((a, b) => a.after - b.after);
        const completing = approving.find(
          (_, at) => new Set(approving.slice(0, at + 1).map(({ nth }) => nth)).size === needed,
        );
        expect(now).toBeGreaterThanOrEqual(NOW + completing!.after * HOUR + rest.delaySeconds * 1000);
      }),
      { numRuns: 2000 },
    );
    expect([...outcomes]).toEqual(
      expect.arrayContaining(['allowed', 'CLAIM_IS_PRACTICE', 'CLAIM_VETOED', 'DELAY_NOT_OVER', 'NOT_APPROVED']),
    );
  });
});
