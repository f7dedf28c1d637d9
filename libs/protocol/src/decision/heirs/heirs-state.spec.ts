import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { CLAIM_ID, NOW, voteOf } from '../../claims/claims.fixture.js';
import { claimState } from '../status/claim-state.js';
import { FIRST, SECOND } from '../../membership/members.fixture.js';
import { parseGuardianIndex } from '../../membership/federation-size.js';
import { releaseDecision } from '../release-decision.js';
import { approvalBy, BACKUP, ballotsWith, certifiedBy, DAY, matchBy, TERMS } from './heirs.fixture.js';
import { heirsBackupState, type HeirsFacts } from './heirs-state.js';

const { size } = FIRST.config;
const quorum = FIRST.indexes.slice(0, size.approvalThreshold);
const approvals = quorum.map((index) => approvalBy(index));
const SELF = parseGuardianIndex(5);

const factsOf = (changes: Partial<HeirsFacts> = {}): HeirsFacts => ({
  claimId: CLAIM_ID,
  backupId: BACKUP,
  ballots: ballotsWith(approvals),
  matches: quorum.map((index) => matchBy(index)),
  certified: [certifiedBy(5, NOW, approvals)],
  self: SELF,
  terms: TERMS,
  isOwnerTold: true,
  signedBefore: NOW - DAY,
  signedLast: NOW - DAY,
  openedAt: NOW,
  holds: [],
  decidedBy: NOW + 180 * DAY,
  vetoed: false,
  overriddenAt: null,
  released: false,
  now: NOW + 30 * DAY,
  ...changes,
});

const decide = (changes: Partial<HeirsFacts> = {}): string => {
  const facts = factsOf(changes);
  const backup = heirsBackupState(facts);
  const { ballots, now } = facts;
  const about = { claimId: CLAIM_ID, kind: 'inheritance', ballots } as const;
  const state = claimState({
    ...about,
    openedAt: NOW,
    admittedAt: NOW,
    isWithdrawn: false,
    backups: [backup],
    defaultDelaySeconds: 0,
    now,
  });
  const verdict = releaseDecision(
    { ...about, isPractice: false, status: state.status, state, backup, isClaimable: true },
    now,
  );
  return verdict.allowed ? 'ok' : verdict.code;
};

describe('the release decision for an inheritance claim', () => {
  it('allows the release when the waiting period ends, and not a millisecond before', () => {
    expect(decide({ now: NOW + 30 * DAY - 1 })).toBe('DELAY_NOT_OVER');
    expect(decide()).toBe('ok');
  });

  it('doubles the wait of a guardian who has sent no warning only until the release', () => {
    expect(decide({ isOwnerTold: false })).toBe('DELAY_NOT_OVER');
    expect(decide({ isOwnerTold: false, released: true })).toBe(decide());
  });

  it('keeps the end of a doubled wait that was over before the release', () => {
    const facts = factsOf({ isOwnerTold: false, now: NOW + 61 * DAY });
    expect(heirsBackupState({ ...facts, released: true }).releasableAt).toBe(heirsBackupState(facts).releasableAt);
  });

  it('expires 90 days after the longest possible waiting period', () => {
    expect(decide({ now: NOW + 150 * DAY })).toBe('ok');
    expect(decide({ now: NOW + 150 * DAY + 1 })).toBe('CLAIM_EXPIRED');
  });

  it('gives CLAIM_VETOED for a veto, even on the release date', () => {
    expect(decide({ vetoed: true })).toBe('CLAIM_VETOED');
    expect(heirsBackupState(factsOf({ vetoed: true })).heirs.refusal).toMatchObject({ code: 'CLAIM_VETOED' });
  });

  it("drops the link to the heir's earlier claim when the owner vetoes this one", () => {
    const { heir } = heirsBackupState(factsOf()).heirs;
    const earlier = { since: NOW, expiresAt: NOW + DAY, heir, isSamePerson: true, isOwnerTold: true, holds: [] };
    expect(heirsBackupState(factsOf({ earlier })).heirs.earlier).toEqual(earlier);
    expect(heirsBackupState(factsOf({ earlier, vetoed: true })).heirs.earlier).toBeNull();
  });

  it('gives DELAY_NOT_OVER until this node has acknowledged the certificate', () => {
    expect(decide({ certified: [], now: NOW + 100 * DAY })).toBe('DELAY_NOT_OVER');
    // This holds even with the zero wait of a trial federation.
    expect(decide({ certified: [], terms: { ...TERMS, waitingSeconds: 0 } })).toBe('DELAY_NOT_OVER');
  });

  it('gives CLAIM_EXPIRED when there is no certificate by the deadline', () => {
    const late = NOW + 181 * DAY;
    expect(decide({ certified: [certifiedBy(5, late, approvals)], now: late + 31 * DAY })).toBe('CLAIM_EXPIRED');
    expect(decide({ matches: [], now: late })).toBe('CLAIM_EXPIRED');
    expect(decide({ matches: [] })).toBe('NOT_MATCHED');
  });

  it('gives NOT_APPROVED before NOT_MATCHED while there are fewer than q approvals', () => {
    expect(decide({ ballots: ballotsWith(approvals.slice(1)), matches: [] })).toBe('NOT_APPROVED');
  });
});

describe("when a certificate loses its matches and the next epoch's guardians form another", () => {
  it("keeps this node's time for the first certificate, since its votes still stand", () => {
    const leaver = FIRST.indexes.find((index) => !SECOND.indexes.includes(index))!;
    const stayers = FIRST.indexes.filter((index) => index !== leaver);
    const first = [leaver, ...stayers.slice(1, size.approvalThreshold)].map((index) => approvalBy(index));
    const later = SECOND.indexes.slice(0, SECOND.config.size.approvalThreshold);
    const state = heirsBackupState(
      factsOf({
        ballots: ballotsWith([...first, ...later.map((index) => approvalBy(index, {}, SECOND, NOW + DAY))], SECOND),
        matches: [matchBy(leaver, { backups: [] }), ...later.map((index) => matchBy(index, {}, SECOND))],
        certified: [certifiedBy(stayers[0]!, NOW, first)],
        self: parseGuardianIndex(stayers[0]!),
      }),
    );
    expect(state.heirs).toMatchObject({ certifiedAt: NOW, refusal: null });
  });
});

describe('when a certificate becomes valid only after a reshare', () => {
  it("starts the wait when the new config's guardians acknowledge it, also on a new guardian", () => {
    const newcomers = SECOND.indexes.filter((index) => !FIRST.indexes.includes(index));
    const signers = [...newcomers, ...SECOND.indexes.slice(0, SECOND.config.size.approvalThreshold - newcomers.length)];
    const certified = signers.map((index) => certifiedBy(index, NOW + DAY, approvals, SECOND));
    const certifiedAt = (facts: Partial<HeirsFacts>) =>
      heirsBackupState(factsOf({ ballots: ballotsWith(approvals, SECOND), self: null, ...facts })).heirs.certifiedAt;
    expect(certifiedAt({ certified })).toBe(NOW + DAY);
    expect(certifiedAt({ certified: certified.slice(1) })).toBeNull();
    expect(certifiedAt({ certified: certified.slice(0, 1), self: parseGuardianIndex(newcomers[0]!) })).toBe(NOW + DAY);
  });
});

describe('the deadlines of an inheritance claim', () => {
  const stateAt = (now: number, admittedAt: number | null, votes = approvals) =>
    claimState({
      claimId: CLAIM_ID,
      kind: 'inheritance',
      openedAt: NOW,
      admittedAt,
      ballots: ballotsWith(votes),
      isWithdrawn: false,
      backups: [],
      defaultDelaySeconds: 60,
      now,
    });

  it('allow 14 days for admission, and then 180 days for certificates', () => {
    expect(stateAt(NOW + 14 * DAY, null, []).status).toBe('open');
    expect(stateAt(NOW + 14 * DAY + 1, null, []).status).toBe('expired');
    expect(stateAt(NOW + 190 * DAY, NOW + 10 * DAY, []).status).toBe('open');
    expect(stateAt(NOW + 190 * DAY + 1, NOW + 10 * DAY, []).status).toBe('expired');
    expect(stateAt(NOW + 20 * DAY, NOW + 15 * DAY, []).status).toBe('expired');
  });

  it('include no claim-wide delay, since each backup has its own', () => {
    expect(stateAt(NOW + DAY, NOW)).toMatchObject({ status: 'approved', approvedAt: NOW, delayEndsAt: null });
  });
});

describe("when guardians' statements are dishonest or reordered", () => {
  const liars = FIRST.indexes.slice(0, size.recoverThreshold - 1);
  const statement = fc.record({
    index: fc.constantFrom(...liars),
    kind: fc.constantFrom('approve', 'reject', 'match', 'certified'),
    at: fc.integer({ min: 0, max: NOW }),
  });

  it('releases nothing on any statements from fewer than t guardians', async () => {
    await fc.assert(
      fc.property(fc.array(statement, { maxLength: 12 }), (statements) => {
        const votes = statements.flatMap(({ index, kind, at }) =>
          kind === 'approve'
            ? [approvalBy(index, {}, FIRST, at)]
            : kind === 'reject'
              ? [{ vote: voteOf(index, 'reject'), knownAt: at }]
              : [],
        );
        const matches = statements.filter(({ kind }) => kind === 'match').map(({ index }) => matchBy(index));
        const certified = statements
          .filter(({ kind }) => kind === 'certified')
          .map(({ index, at }) => certifiedBy(index, at, votes.slice(0, 1).concat(approvals.slice(0, 1))));
        expect(decide({ ballots: ballotsWith(votes), matches, certified, now: NOW + 1000 * DAY })).not.toBe('ok');
      }),
      { numRuns: 60 },
    );
  });

  it('gives the same verdict regardless of the order of votes', async () => {
    const shuffled = fc.shuffledSubarray([...approvals], { minLength: approvals.length });
    await fc.assert(
      fc.property(shuffled, fc.integer({ min: 0, max: 200 }), (votes, day) => {
        const now = NOW + day * DAY;
        expect(decide({ ballots: ballotsWith(votes), now })).toBe(decide({ now }));
      }),
      { numRuns: 20 },
    );
  });
});
