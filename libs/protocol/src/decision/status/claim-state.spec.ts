import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { CLAIM_ID, codeOf, keyOf, NOW, OTHER_CLAIM_ID, textOf, voteOf } from '../../claims/claims.fixture.js';
import { LIMITS } from '../../limits.js';
import { parseGuardianIndex } from '../../membership/federation-size.js';
import { EPOCHS, FIRST, guardianStatement, SECOND } from '../../membership/members.fixture.js';
import { parseEnvelopeOf, signStatement } from '../../statements/envelope.js';
import { overrideEffectiveAt } from '../votes/claim-rules.js';
import { hasOverrideQuorum, verifyOverride, verifyVeto } from '../votes/veto.js';
import { ballotsOf, verifyVouch, type KnownVote } from '../votes/vote.js';
import { backupState, type BackupFacts } from './backup-state.js';
import {
  CLAIM_TRANSITIONS,
  claimState,
  isClosedStatus,
  isFinalClaimStatus,
  requireClaimTransition,
  type ClaimStatus,
} from './claim-state.js';

const HOUR = 3_600_000;
const MONTH = LIMITS.claimLifetimeSeconds * 1000;
const BACKUP_ID = 'AAAAAAAAAAAAAAAAAAAAAA';
const OTHER_BACKUP_ID = 'AQAAAAAAAAAAAAAAAAAAAA';
describe.each(EPOCHS)('in epoch $epoch', (federation) => {
  const { membership, config, indexes } = federation;
  const q = config.size.approvalThreshold;
  /** The n-th guardian's vote. */
  const known = (nth: number, knownAt: number, decision: 'approve' | 'reject' = 'approve'): KnownVote => ({
    vote: voteOf(indexes[nth - 1]!, decision, {}, federation),
    knownAt,
  });
  /** Approvals by q guardians, an hour apart; the last one is known two hours after `NOW`. */
  const enough = Array.from({ length: q }, (_, at) => known(at + 1, NOW + (at + 3 - q) * HOUR));
  const ballots = (votes: readonly KnownVote[]) => ({ ballots: ballotsOf(votes, [], membership) });
  const facts = (change: Partial<BackupFacts> = {}): BackupFacts => ({
    claimId: CLAIM_ID,
    ...ballots(enough),
    terms: { approvals: 0, delaySeconds: 3600 },
    vetoed: false,
    released: false,
    now: NOW + 3 * HOUR,
    ...change,
  });

  describe('backupState', () => {
    it('is releasable once the delay after the q-th approval is over, by the node’s own clock', () => {
      expect(backupState(facts())).toMatchObject({
        status: 'releasable',
        approvalsNeeded: q,
        releasableAt: NOW + 3 * HOUR,
      });
      expect(backupState(facts({ now: NOW + 3 * HOUR - 1 })).status).toBe('waiting');
    });

    it('waits without enough approvals', () => {
      expect(backupState(facts(ballots(enough.slice(1))))).toMatchObject({
        status: 'waiting',
        certificate: null,
        releasableAt: null,
      });
      expect(backupState(facts({ terms: { approvals: q + 1, delaySeconds: 0 } }))).toMatchObject({
        status: 'waiting',
        approvalsNeeded: q + 1,
      });
    });

    it('restarts the delay when a retracted approval is replaced by another', () => {
      const votes = [...enough, known(q, NOW + 2.5 * HOUR, 'reject'), known(q + 1, NOW + 10 * HOUR)];
      expect(backupState(facts({ ...ballots(votes), now: NOW + 11 * HOUR - 1 })).status).toBe('waiting');
      expect(backupState(facts({ ...ballots(votes), now: NOW + 11 * HOUR }))).toMatchObject({ status: 'releasable' });
    });

    it("uses the earliest of a guardian's repeated approvals", () => {
      const vote = voteOf(indexes[q - 1]!, 'approve', { method: 'video' }, federation);
      const again = { vote, knownAt: NOW + 9 * HOUR };
      expect(backupState(facts(ballots([again, ...enough]))).releasableAt).toBe(NOW + 3 * HOUR);
    });

    it('is vetoed regardless of approvals, unless it is already released', () => {
      expect(backupState(facts({ vetoed: true })).status).toBe('vetoed');
      expect(backupState(facts({ vetoed: true, released: true })).status).toBe('released');
    });
  });

  const claimFacts = (change: object = {}) => ({
    claimId: CLAIM_ID,
    kind: 'recovery' as const,
    openedAt: NOW,
    admittedAt: null,
    ...ballots(enough),
    isWithdrawn: false,
    backups: [],
    defaultDelaySeconds: 3600,
    now: NOW + 3 * HOUR,
    ...change,
  });
  const waiting = backupState(facts(ballots([])));
  const vetoed = backupState(facts({ vetoed: true }));
  const released = backupState(facts({ released: true }));

  describe('claimState', () => {
    const rejections = Array.from({ length: config.size.rejectionsToClose }, (_, at) => known(at + 1, NOW, 'reject'));
    it.each<[ClaimStatus, string, object]>([
      ['open', 'before the certificate', ballots(enough.slice(1))],
      ['approved', 'with the certificate', {}],
      ['open', 'after an approval was withdrawn', ballots([...enough, known(1, NOW, 'reject')])],
      ['rejected', 'at n − q + 1 rejections', ballots(rejections)],
      ['open', 'at n − q rejections', ballots(rejections.slice(1))],
      ['withdrawn', 'when its claimant withdraws it, regardless of approvals', { isWithdrawn: true }],
      ['withdrawn', 'even after its expiry', { isWithdrawn: true, now: NOW + 2 * MONTH }],
      ['released', 'when it is withdrawn after the release', { isWithdrawn: true, backups: [released] }],
      ['vetoed', 'when every backup is vetoed', { backups: [vetoed, vetoed] }],
      ['approved', 'when one backup is not vetoed', { backups: [vetoed, waiting] }],
      ['released', 'when one backup is released', { backups: [vetoed, released] }],
      ['expired', '30 days after opening without a certificate', { ...ballots([]), now: NOW + MONTH + 1 }],
      ['open', '30 days after opening to the millisecond', { ...ballots([]), now: NOW + MONTH }],
      ['approved', '30 days after opening when approved in time', { now: NOW + MONTH + 1 }],
      ['expired', '30 days after the end of the delay', { now: NOW + 3 * HOUR + MONTH + 1 }],
      [
        'approved',
        'when approved at the last moment',
        { ...ballots(enough.map(({ vote }) => ({ vote, knownAt: NOW + MONTH }))), now: NOW + MONTH + 1 },
      ],
      [
        'expired',
        'when approved too late',
        { ...ballots(enough.map(({ vote }) => ({ vote, knownAt: NOW + MONTH + 1 }))), now: NOW + MONTH + 2 },
      ],
    ])('is %s %s', (status, _, change) => {
      expect(claimState(claimFacts(change)).status).toBe(status);
    });

    it("extends the claim's expiry to cover the longest delay of its backups", () => {
      const slow = backupState(facts({ terms: { approvals: 0, delaySeconds: 90 * 86_400 } }));
      const { expiresAt, status } = claimState(claimFacts({ backups: [slow], now: NOW + 2 * MONTH }));
      expect(status).toBe('approved');
      expect(expiresAt).toBe(NOW + 2 * HOUR + 90 * 86_400_000 + MONTH);
    });

    it('allows open to approved, and throws TRANSITION_INVALID for reopening a final status', async () => {
      expect(await codeOf(() => requireClaimTransition('open', 'approved'))).toBe('none');
      for (const final of ['released', 'rejected', 'withdrawn', 'expired'] as const) {
        expect(isFinalClaimStatus(final)).toBe(true);
        expect(await codeOf(() => requireClaimTransition(final, 'open'))).toBe('TRANSITION_INVALID');
      }
    });

    it('makes only transitions in the table, for any sequence of votes and vetoes', async () => {
      const events = fc.array(
        fc.record({
          guardian: fc.integer({ min: 1, max: indexes.length }),
          reject: fc.boolean(),
          veto: fc.boolean(),
          later: fc.nat(12 * 24),
        }),
        { maxLength: 14 },
      );
      let moves = 0;
      await fc.assert(
        fc.property(events, (steps) => {
          let [status, now]: [ClaimStatus, number] = ['open', NOW];
          const votes: KnownVote[] = [];
          for (const step of steps) {
            now += step.later * HOUR;
            votes.push(known(step.guardian, now, step.reject ? 'reject' : 'approve'));
            const backups = [backupState(facts({ ...ballots(votes), now, vetoed: step.veto }))];
            const next = claimState(claimFacts({ ...ballots(votes), now, backups })).status;
            if (next === status || isFinalClaimStatus(status)) continue;
            expect(CLAIM_TRANSITIONS[status]).toContain(next);
            status = next;
            moves += 1;
          }
        }),
      );
      expect(moves).toBeGreaterThan(0);
    });
  });
});

describe('when a claim spans two epochs', () => {
  const at = (votes: readonly ReturnType<typeof voteOf>[], knownAt = NOW) => votes.map((vote) => ({ vote, knownAt }));
  const old = (...indexes: number[]) => at(indexes.map((index) => voteOf(index)));
  const newEpoch = (...indexes: number[]) => at(indexes.map((index) => voteOf(index, 'approve', {}, SECOND)));
  const vouches = (votes: readonly KnownVote[], knownAt: number) =>
    votes.map(({ vote }) => {
      const fields = { claimId: CLAIM_ID, voteId: vote.statement.id };
      const text = guardianStatement(SECOND.config, vote.guardian, 'vouch', fields);
      return { vouch: verifyVouch(text, SECOND.membership), knownAt };
    });
  const statusOf = (votes: readonly KnownVote[], vouched: readonly KnownVote[] = [], vouchedAt = NOW) => {
    const ballots = ballotsOf(votes, vouches(vouched, vouchedAt), SECOND.membership);
    const terms = { approvals: 0, delaySeconds: 3600 };
    const backup = backupState({ claimId: CLAIM_ID, ballots, terms, vetoed: false, released: false, now: NOW + HOUR });
    const claim = {
      claimId: CLAIM_ID,
      kind: 'recovery' as const,
      openedAt: NOW,
      admittedAt: null,
      ballots,
      isWithdrawn: false,
      backups: [backup],
      defaultDelaySeconds: 3600,
      now: NOW,
    };
    return [claimState(claim).status, backup.status, backup.approvalsNeeded];
  };

  it('stays approved by a quorum of the previous epoch, including guardians that left', () => {
    expect(statusOf(old(1, 2, 3))).toEqual(['approved', 'releasable', 3]);
  });

  it('is not approved by a quorum that mixes votes from two configs', () => {
    expect(statusOf([...old(1, 3), ...newEpoch(6, 7)])).toEqual(['open', 'waiting', 4]);
    expect(statusOf([...old(1, 2), ...newEpoch(3, 4, 5)])).toEqual(['open', 'waiting', 4]);
  });

  it('counts old-epoch approvals towards the new quorum once their guardians vouch for them', () => {
    const half = old(1, 3);
    expect(statusOf([...half, ...newEpoch(6, 7)], half)).toEqual(['approved', 'releasable', 4]);
    expect(statusOf([...half, ...newEpoch(1, 6)], half)).toEqual(['open', 'waiting', 4]);
  });

  it('starts the delay at the last vouch, not at the original votes', () => {
    const half = old(1, 3);
    expect(statusOf([...half, ...newEpoch(6, 7)], half, NOW + 1)).toEqual(['approved', 'waiting', 4]);
  });

  it('loses the old-epoch approval of a guardian that rejects in the new epoch', () => {
    const reject = at([voteOf(1, 'reject', {}, SECOND)]);
    expect(statusOf([...old(1, 2, 3), ...reject])).toEqual(['open', 'waiting', 4]);
    expect(statusOf([...old(1, 2, 3, 4), ...reject])).toEqual(['approved', 'releasable', 3]);
  });

  it('stays rejected after a reshare, but does not add up rejections from two configs', () => {
    const rejections = (federation: typeof FIRST, ...indexes: number[]) =>
      at(indexes.map((index) => voteOf(index, 'reject', {}, federation)));
    expect(statusOf(rejections(FIRST, 1, 2, 3))[0]).toBe('rejected');
    expect(statusOf([...rejections(FIRST, 1, 2), ...rejections(SECOND, 6, 7)])[0]).toBe('open');
  });
});

describe.each(EPOCHS)('when the owner vetoes in epoch $epoch', ({ config, membership, indexes, epoch }) => {
  const body = (change: object = {}) => ({
    type: 'veto',
    version: 1,
    federationId: config.federationId,
    epoch,
    signer: { role: 'owner', key: textOf('owner') },
    issuedAt: NOW,
    claimId: CLAIM_ID,
    backupId: BACKUP_ID,
    ...change,
  });
  const expected = {
    federationId: config.federationId,
    claimId: CLAIM_ID,
    backupId: BACKUP_ID,
    ownerKey: textOf('owner'),
  };
  const parse = (change: object = {}, signer = 'owner') =>
    parseEnvelopeOf(signStatement(body(change) as never, keyOf(signer)).text, 'veto');

  it('accepts only a veto by the owner key in force, for this claim and this backup', async () => {
    expect(verifyVeto(parse(), expected).body.claimId).toBe(CLAIM_ID);
    const thief = { signer: { role: 'owner', key: textOf('thief') } };
    expect(await codeOf(() => verifyVeto(parse(thief, 'thief'), expected))).toBe('WRONG_SIGNER');
    expect(await codeOf(() => verifyVeto(parse({}, 'thief'), expected))).toBe('SIGNATURE_MISSING');
    expect(await codeOf(() => verifyVeto(parse({ claimId: OTHER_CLAIM_ID }), expected))).toBe('WRONG_SUBJECT');
    expect(await codeOf(() => verifyVeto(parse({ backupId: OTHER_BACKUP_ID }), expected))).toBe('WRONG_SUBJECT');
  });

  it('is overridden by q distinct guardians that approve the claim, 7 days later', () => {
    const about = { claimId: CLAIM_ID, backupId: BACKUP_ID, ownerKey: textOf('owner') };
    const q = config.size.approvalThreshold;
    const override = (nth: number, change: object = {}) => {
      const text = guardianStatement(config, indexes[nth - 1]!, 'override', { ...about, ...change });
      return verifyOverride(text, membership);
    };
    const approvers = new Set(indexes.slice(0, q + 1).map(parseGuardianIndex));
    const count = (...overrides: ReturnType<typeof override>[]) =>
      hasOverrideQuorum(overrides, about, approvers, membership);
    const fewer = Array.from({ length: q - 1 }, (_, at) => override(at + 1));
    expect(count(...fewer, override(q))).toBe(true);
    expect(count(...fewer, override(1))).toBe(false);
    expect(count(...fewer, override(q + 2))).toBe(false);
    expect(count(...fewer, override(q, { claimId: OTHER_CLAIM_ID }))).toBe(false);
    expect(count(...fewer, override(q, { backupId: OTHER_BACKUP_ID }))).toBe(false);
    expect(count(...fewer, override(q, { ownerKey: textOf('other') }))).toBe(false);
    expect(overrideEffectiveAt(NOW, 'recovery')).toBe(NOW + 7 * 86_400_000);
  });
});

describe('when overrides span two epochs', () => {
  const about = { claimId: CLAIM_ID, backupId: BACKUP_ID, ownerKey: textOf('owner') };
  const override = (index: number, { config } = FIRST) =>
    verifyOverride(guardianStatement(config, index, 'override', about), SECOND.membership);
  const approvers = new Set([1, 2, 3, 4, 5, 6, 7].map(parseGuardianIndex));
  const count = (...overrides: ReturnType<typeof override>[]) =>
    hasOverrideQuorum(overrides, about, approvers, SECOND.membership);

  it('counts a quorum within the old config, but not one that mixes two configs', () => {
    expect(count(override(1), override(2), override(3))).toBe(true);
    expect(count(override(1), override(2), override(3, SECOND), override(4, SECOND), override(6, SECOND))).toBe(false);
  });
});

it('counts a claim as closed only if it ended without a release', () => {
  expect(['open', 'approved', 'released', 'vetoed', 'expired'].filter(isClosedStatus)).toEqual(['vetoed', 'expired']);
});
