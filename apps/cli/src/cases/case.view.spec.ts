import { describe, expect, it } from '@jest/globals';
import type { CaseView } from '@wardkeep/operator';
import { formatTime } from '../terminal/time.js';
import { caseLines, caseListLines } from './case.view.js';

const [FEDERATIONS, OWNERS] = [Date.UTC(2031, 0, 3), Date.UTC(2031, 0, 20)];
const BACKUP = {
  ...{ backupId: 'b1', manifestId: 'm1', backupVersion: 1, committedAt: 0, status: 'waiting', releasableAt: OWNERS },
  ...{ guesses: { left: 0, limit: 10 }, overriddenAt: null, contact: null, heirs: null, approvalsNeeded: 3 },
  ...{ enrolledAt: 0, firstEnrolledAt: 0, renamedAt: null, deletedAt: null },
};

function caseOf(progress: object, changes: object = {}): CaseView {
  return {
    ...{ claimId: 'id', kind: 'recovery', words: ['a', 'b'], status: 'approved', identityStatus: 'matches', name: 'X' },
    ...{ approvals: 2, approvalsNeeded: 2, rejections: 0, ownDecision: 'approve', openedAt: 0, expiresAt: OWNERS * 2 },
    ...{ identity: null, heirs: null, delayEndsAt: FEDERATIONS, holdsBackup: true, backups: [BACKUP] },
    ...{ votes: [], overrides: [], unlocks: [], earlierClaims: [], equivocations: [] },
    ...{ contestedClaims: [], contradictions: [], objections: [], otherSpellings: [] },
    progress: { stage: 'approved', tasks: [], waitEndsAt: null, hasVeto: false, ...progress },
    ...changes,
  } as unknown as CaseView;
}
const shown = (view: CaseView): string => caseLines(view).join('\n');

describe('when a case is printed', () => {
  it("gives the owner's waiting period, not the federation's", () => {
    const text = shown(caseOf({ stage: 'waiting', waitEndsAt: OWNERS }));
    expect(text).toContain(`The waiting period ends ${formatTime(OWNERS)}`);
    expect(text).not.toContain(formatTime(FEDERATIONS));
  });

  it.each([true, false])('shows the first enrolment and a deletion (in effect: %s)', (isSuperseded) => {
    const history = {
      enrolledAt: FEDERATIONS,
      firstEnrolledAt: FEDERATIONS,
      deletedAt: OWNERS,
      unclaimable: isSuperseded ? 'deleted' : null,
    };
    const text = shown(caseOf({}, { backups: [{ ...BACKUP, ...history, isSuperseded }] }));
    expect(text).toContain(`first enrolled ${formatTime(FEDERATIONS)}\n`);
    expect(text).toContain(`DELETED with the owner key ${formatTime(OWNERS)}`);
    expect(text).not.toContain('replaced');
  });

  it.each([
    [{ identityStatus: 'pending' }, 'still searching'],
    [{ identityStatus: 'differs' }, 'has not searched'],
    [{ erasedAt: 1 }, 'were erased'],
  ])('does not deny that a backup exists when %j', (changes, reason) => {
    const empty = (more: object) => shown(caseOf({ stage: 'approved' }, { backups: [], holdsBackup: false, ...more }));
    expect(empty({})).toContain('No backup under this identity');
    expect(empty(changes)).toContain(reason);
    expect(empty(changes)).not.toMatch(/no backup/i);
  });

  it("does not present a colleague's rejection as somebody's objection", () => {
    const objections = [{ id: 'r1', kind: 'rejection', name: 'Ben', knownAt: 0, isDismissed: false }];
    const text = shown(caseOf({ tasks: [{ kind: 'rejection', backupIds: [] }] }, { objections }));
    expect(text).toContain("a guardian's own vote, not the owner's veto");
    expect(text).toContain('--objection=r1');
    expect(text).not.toMatch(/who objects|URGENT/);
  });

  it('shows the veto of a claim that has ended, and offers no override', () => {
    const backups = [{ ...BACKUP, status: 'vetoed', isVetoed: true }];
    const view = caseOf({ stage: 'withdrawn' }, { status: 'withdrawn', vetoedAt: OWNERS, backups });
    for (const lines of [caseLines(view), caseListLines([view])])
      expect(lines).toContain(`  VETOED with an owner key ${formatTime(OWNERS)}`);
    expect(shown(view)).not.toContain('case override');
  });

  it('says why this node would not release a backup whose wait is over', () => {
    const backups = [{ ...BACKUP, status: 'blocked', refusal: 'NOT_ACTING' }];
    const text = shown(caseOf({ stage: 'blocked' }, { backups }));
    expect(text).toContain('blocked, because this node is still catching up');
    expect(text).not.toMatch(/releasable|can collect/);
  });

  it('tells an approver who saw a copy to confirm the death, not to vote again', () => {
    const text = shown(caseOf({ stage: 'matching', tasks: [{ kind: 'check-death', backupIds: [] }] }));
    expect(text).toContain('wardkeep case confirm-death');
    expect(text).not.toContain('case approve');
  });

  it("does not say that a newer version replaced a thief's", () => {
    const passedOver = { ...BACKUP, backupVersion: 2, isSuperseded: true, unclaimable: 'replaced' };
    expect(shown(caseOf({}, { backups: [BACKUP, passedOver] }))).toMatch(/version 2 .*: no longer the current version/);
  });

  it('does not call an heir struck out whom the owner has named again', () => {
    const named = [{ digest: 'd', identity: { display: 'CARA' }, namedAt: OWNERS, suspectChange: 'removed' }];
    const unset = { missing: null, waitsUntil: null, bouncedAt: null, facts: null, instruction: null, invite: null };
    const heirs = { ...unset, named, together: 1, papers: [], informed: [] };
    const text = shown(caseOf({}, { backups: [{ ...BACKUP, heirs }] }));
    expect(text).toMatch(/for 1 \(left out of other conditions.*for this version.*\n +CARA was last named/);
  });

  it('shows both dates of a renamed backup', () => {
    const text = shown(caseOf({}, { backups: [{ ...BACKUP, firstEnrolledAt: FEDERATIONS, enrolledAt: OWNERS }] }));
    expect(text).toContain(
      `first enrolled ${formatTime(FEDERATIONS)} under ANOTHER NAME; renamed ${formatTime(OWNERS)}`,
    );
  });

  it('gives no date for a claim that has ended', () => {
    expect(shown(caseOf({ stage: 'withdrawn' }, { status: 'withdrawn' }))).not.toMatch(/waiting|expires/);
  });

  it('asks for no vote on a vetoed claim', () => {
    const view = caseOf({ stage: 'vetoed', hasVeto: true }, { status: 'open', ownDecision: null });
    expect(shown(view)).toContain('Case id: vetoed');
    expect(shown(view)).not.toMatch(/case approve|TO DO/);
  });

  it('names each task in the list, and its command in the details', () => {
    const tasks = ['rematch', 'documents', 'unlock'].map((kind) => ({ kind, backupIds: ['b1'] }));
    const view = caseOf({ stage: 'locked', tasks }, { unlocks: [{ manifestId: 'm1', limit: 15 }] });
    expect(caseListLines([view]).filter((line) => line.includes('TO DO'))).toHaveLength(3);
    expect(shown(view).match(/wardkeep case .*/g)).toEqual([
      'wardkeep case match "a b" --backup ID --seen death identity',
      'wardkeep case unlock "a b" --backup=b1 --limit 15',
    ]);
  });
});

describe('when a case has a question about a key', () => {
  const question = {
    ...{ id: 'q', kind: 'dispute', ownerKey: 'K2', backupIds: ['b1'], since: 0, claimId: 'other', isOpen: true },
    ...{ proposesAdoption: false, isDismissed: false, toOverride: { ownerKey: 'K2', backupIds: ['b1'] } },
  };
  const asked = (changes: object): string =>
    shown(
      caseOf(
        { stage: 'waiting', tasks: [{ kind: 'question', question: 'dispute', backupIds: ['b1'] }] },
        { keyQuestions: [{ ...question, ...changes }] },
      ),
    );

  it("does not call the other case's claimant an impostor", () => {
    expect(asked({})).not.toContain('impostor');
  });

  it('prints it until this guardian has signed', () => {
    expect(asked({})).toMatch(/QUESTION.*case dismiss/s);
    expect(asked({ isOpen: false })).not.toMatch(/QUESTION|case dismiss/);
  });

  it("prints the override of a second key that the case's own override omits", () => {
    expect(asked({ claimId: 'id' })).toMatch(/a second key.*case override .* --backup=b1 --key=K2 --since DATE/s);
  });

  it('keeps the warning about another name', () => {
    expect(asked({ kind: 'other-name', isOpen: false })).toContain('WARNING: this key was reported stolen');
  });
});
