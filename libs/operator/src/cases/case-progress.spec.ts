import { describe, expect, it } from '@jest/globals';
import {
  backupState,
  heirsBackupState,
  type HeirsTerms,
  type KnownVote,
  type Match,
} from '@wardkeep/protocol/internal';
import { CLAIM_ID, NOW } from '../../../protocol/src/claims/claims.fixture.js';
import {
  approvalBy,
  BACKUP,
  ballotsWith,
  DAY,
  JOIN,
  laterCheckBy,
  matchBy,
  NAME,
  NOTARY,
  SPOUSE,
  TERMS,
} from '../../../protocol/src/decision/heirs/heirs.fixture.js';
import { FIRST } from '../../../protocol/src/membership/members.fixture.js';
import type { CaseBackupFacts, CaseFacts } from './case-facts.js';
import { caseProgress } from './case-progress.js';
import { CASE_GROUPS, isInCaseGroup } from './case-task.js';

const { approvalThreshold: Q, guardians: N } = FIRST.config.size;
/** Guardian 1 approves, and the last guardian has not voted. */
const QUORUM = Array.from({ length: Q }, (_, at) => at + 1);
const SIGNED_AT = matchBy(1).body.issuedAt;
const LATER = { issuedAt: SIGNED_AT + 1 };
const papers = (...kinds: string[]) => ({ seen: kinds.map((kind) => ({ kind, digest: null })) });
const naming = (...persons: [string, string | null][]) => ({
  backups: [{ backupId: BACKUP, persons: persons.map(([personId, executorDigest]) => ({ personId, executorDigest })) }],
});

interface Scenario extends Partial<CaseFacts> {
  readonly votes?: readonly KnownVote[];
  readonly terms?: Partial<HeirsTerms>;
  readonly vetoed?: boolean;
  readonly backup?: Partial<CaseBackupFacts>;
}

function factsOf({ votes = QUORUM.map((index) => approvalBy(index, {}, FIRST, 0)), self = 1, ...scenario }: Scenario) {
  const { matches = [], vetoed = false, kind = 'inheritance', now = NOW } = scenario;
  const terms = { ...TERMS, ...scenario.terms };
  const common = { claimId: CLAIM_ID, ballots: ballotsWith(votes), now };
  const state =
    kind === 'recovery'
      ? backupState({ ...common, vetoed, released: false, terms: { ...terms, delaySeconds: NOW / 1000 + 60 } })
      : heirsBackupState({
          ...common,
          ...{ backupId: BACKUP, matches, terms, vetoed, released: false, self: null, certified: [], holds: [] },
          ...{ isOwnerTold: true, signedBefore: NOW, signedLast: NOW, openedAt: NOW, earlier: null },
          ...{ decidedBy: NOW + DAY, overriddenAt: null },
        });
  const refusal = state.heirs?.refusal?.code ?? null;
  const backup = { backupId: BACKUP, state, refusal, heldSince: 0, overriders: [], isOverridden: false, guesses: null };
  return {
    ...common,
    ...{ kind, status: vetoed ? 'vetoed' : 'approved', approvedAt: 0, delayEndsAt: null, expiresAt: NOW + DAY },
    ...{ isPractice: false, isAdmitted: true, matches, joins: [], earlyVetoes: 'none', self },
    ownDecision: votes.some(({ vote }) => vote.guardian === self) ? 'approve' : null,
    backups: [{ ...backup, terms: kind === 'recovery' ? null : terms, ...scenario.backup }],
    ...scenario,
  } satisfies CaseFacts;
}

function seen(scenario: Scenario): string {
  const { stage, tasks } = caseProgress(factsOf(scenario));
  return [stage, ...tasks.map(({ kind }) => kind)].join(' ');
}

const OPEN: Scenario = { status: 'open', approvedAt: null, votes: [], backups: [] };
const MATCHED = QUORUM.map((index) => matchBy(index));
const COPIES = QUORUM.map((index) => approvalBy(index, { check: 'copy' }, FIRST, 0));
const own = (changes: object, ...others: Match[]): Scenario => ({ matches: [matchBy(1, changes), ...others] });
const BOTH = naming([CLAIM_ID, NOTARY], [JOIN, SPOUSE]);
const guesses = (left: number, ...unlocks: [number, number][]) => ({
  guesses: { limit: 10, left, unlocks: unlocks.map(([guardian, limit]) => ({ guardian, limit })) },
});
const READY: Scenario = { kind: 'recovery', now: NOW + 60_000 };

describe("a guardian's view of a case", () => {
  it.each<[string, Scenario, string]>([
    ['heirs whom nobody has admitted', { ...OPEN, isAdmitted: false }, 'unadmitted admit'],
    ['a recovery, which needs no admission', { ...OPEN, kind: 'recovery', isAdmitted: false }, 'voting vote'],
    ['its own rejection', { ...OPEN, ownDecision: 'reject' }, 'voting'],
    ['a guardian that has left the federation', { ...OPEN, self: null }, 'voting'],
    ['an early veto of every backup', { ...OPEN, earlyVetoes: 'all' }, 'vetoed'],
    ['an early veto of some backups', { ...OPEN, earlyVetoes: 'some' }, 'voting vote'],
    ['a quorum that it is part of', {}, 'matching match'],
    ['a quorum that suffices without it', { self: N }, 'matching'],
    ['an owner who wants more approvals', { self: N, terms: { approvals: Q + 1 } }, 'matching vote'],
    [
      'an owner who wants more approvals in a recovery',
      { self: N, kind: 'recovery', terms: { approvals: Q + 1 } },
      'voting vote',
    ],
    ['a guardian that is itself an executor', { terms: { named: [{ digest: NOTARY, guardianIndex: 1 }] } }, 'matching'],
    [
      'an approver who is an executor',
      { self: N, terms: { named: [{ digest: NOTARY, guardianIndex: 1 }] } },
      'matching vote',
    ],
    ['approvers who disagree on a backup', { self: N, ...own({ backups: [] }, matchBy(2)) }, 'matching vote'],
    ["a namesake's backup", { self: N, ...own({ backups: [] }) }, 'matching'],
    ['a death seen only in copies', { self: N, votes: COPIES, matches: MATCHED }, 'matching check-death'],
    ['a death that it saw only in a copy', { votes: COPIES, matches: MATCHED }, 'matching check-death'],
    ['a copy, for a backup that it left out', { votes: COPIES, ...own({ backups: [] }) }, 'matching'],
    ['a copy that another has confirmed', { votes: COPIES, ...own({}), laterChecks: [laterCheckBy(2)] }, 'matching'],
    [
      'an original that only a guardian without a match saw',
      { votes: [...COPIES, approvalBy(N)], matches: MATCHED },
      'matching check-death',
    ],
    [
      'a join after it left a backup out',
      { ...own({ backups: [] }), joins: [{ id: JOIN, knownAt: SIGNED_AT + 1 }] },
      'matching rematch',
    ],
    ['its own match', own({}), 'matching'],
    ['a join after its match', { ...own({}), joins: [{ id: JOIN, knownAt: SIGNED_AT + 1 }] }, 'matching rematch'],
    ['a join that it left out', { ...own({}), joins: [{ id: JOIN, knownAt: SIGNED_AT }] }, 'matching'],
    ['a join that another guardian identified later', own({}, matchBy(2, { ...BOTH, ...LATER })), 'matching rematch'],
    ['a match dated in the future', own({}, matchBy(2, { ...BOTH, issuedAt: NOW + 1 })), 'matching'],
    ['a backup after its match', { ...own({ backups: [] }), backup: { heldSince: SIGNED_AT + 1 } }, 'matching rematch'],
    ['a backup that it left out', own({ backups: [] }, matchBy(2)), 'matching'],
    ['a backup that another guardian matched later', own({ backups: [] }, matchBy(2, LATER)), 'matching rematch'],
    ['a document that it has not seen', { ...own({}), terms: { papers: ['court-order'] } }, 'matching documents'],
    ['a stand-in without an appointment', own(naming([CLAIM_ID, null])), 'matching documents'],
    [
      'a stand-in with an appointment',
      own({ ...naming([CLAIM_ID, null]), ...papers('death', 'identity', 'appointment') }),
      'matching',
    ],
    ['a complete certificate', { matches: MATCHED, joins: [{ id: JOIN, knownAt: NOW }] }, 'waiting'],
    ['no backup', { backups: [] }, 'approved'],
    ['no backup in a recovery', { kind: 'recovery', backups: [], delayEndsAt: NOW + 1 }, 'approved'],
    ['a practice claim', { kind: 'recovery', backups: [], delayEndsAt: NOW + 1, isPractice: true }, 'waiting'],
    ['a veto', { vetoed: true }, 'vetoed'],
    ["another guardian's override", { vetoed: true, backup: { overriders: [2] } }, 'vetoed override'],
    ['an override by a guardian that does not approve', { vetoed: true, backup: { overriders: [N] } }, 'vetoed'],
    ['an override that needs no more approvers', { self: N, vetoed: true, backup: { overriders: [2] } }, 'vetoed'],
    ['its own override', { vetoed: true, backup: { overriders: [1, 2] } }, 'vetoed'],
    ['a pending override', { vetoed: true, backup: { overriders: [2], isOverridden: true } }, 'vetoed match'],
    ['a wait that is over', { ...READY, backup: guesses(1) }, 'ready'],
    ['no guess left', { ...READY, backup: guesses(0) }, 'locked'],
    ["another guardian's unlock", { ...READY, backup: guesses(0, [2, 15]) }, 'locked unlock'],
    ['its own unlock', { ...READY, backup: guesses(0, [2, 15], [1, 12]) }, 'locked'],
    ['an unlock that is in force', { ...READY, backup: guesses(1, [2, 10]) }, 'ready'],
    ['a remaining backup after a release', { status: 'released' }, 'released match'],
    ['a remaining backup that needs its vote', { status: 'released', self: N, votes: COPIES }, 'released check-death'],
    ['a remaining backup, after the deadline', { status: 'released', expiresAt: NOW - 1 }, 'released'],
    ['a rejected claim', { status: 'rejected' }, 'rejected'],
    ['a withdrawn claim', { status: 'withdrawn' }, 'withdrawn'],
    ['an expired claim', { status: 'expired' }, 'expired'],
  ])('finds the stage and tasks for %s', (_, scenario, expected) => {
    expect(seen(scenario)).toBe(expected);
  });

  it('asks for a new match when a later vote confirms another name', () => {
    const names = { names: [NAME, SPOUSE] };
    const early = QUORUM.map((index) => approvalBy(index, index === 1 ? {} : names, FIRST, 0));
    const scenario = own({ backups: [] });
    expect(seen({ ...scenario, votes: early })).toBe('matching');
    expect(seen({ ...scenario, votes: [...early, approvalBy(N, names, FIRST, SIGNED_AT + 1)] })).toBe(
      'matching rematch',
    );
  });

  it("reports a waiting period only while one runs, and then the owner's", () => {
    const endOf = (scenario: Scenario) =>
      caseProgress(factsOf({ kind: 'recovery', delayEndsAt: NOW + 1, ...scenario })).waitEndsAt;
    expect(endOf({})).toBe(NOW + 60_000);
    for (const scenario of [{ vetoed: true }, { status: 'withdrawn' }, READY, { terms: { approvals: N } }] as const)
      expect(endOf(scenario)).toBeNull();
  });

  it('lists an unmatched inheritance as a task, and not as waiting', () => {
    const groupsOf = (scenario: Scenario) =>
      CASE_GROUPS.filter((name) => isInCaseGroup(name, caseProgress(factsOf(scenario))));
    const scenarios = [{}, own({}), { matches: MATCHED }, READY, { vetoed: true }];
    expect(scenarios.map(groupsOf)).toEqual([['todo'], ['others'], ['waiting'], ['ready'], ['vetoed']]);
  });
});

describe('when the claim gives a further name of the deceased', () => {
  const name = (confirmedBy: number[], searchedSince: number | null = null): Scenario => ({
    names: [{ digest: SPOUSE, confirmedBy, searchedSince }],
  });

  it.each<[string, Scenario, string]>([
    ['nothing was found', { ...name([]), backups: [] }, 'approved confirm-name'],
    ['this guardian has confirmed it', { ...name([1]), backups: [] }, 'approved'],
    ['something was found, and nobody saw a proof', name([]), 'matching match'],
    ['another guardian saw a proof', name([2]), 'matching confirm-name match'],
    ['enough others approve', { ...name([]), backups: [], self: N }, 'approved'],
    ['too few approvers are left', { ...name([]), backups: [], self: N, votes: [approvalBy(1)] }, 'approved vote'],
    [
      'it was confirmed after the match',
      { ...name(QUORUM, SIGNED_AT + 1), ...own({ backups: [] }) },
      'matching rematch',
    ],
  ])('gives the tasks if %s', (_, scenario, expected) => {
    expect(seen(scenario)).toBe(expected);
  });
});
