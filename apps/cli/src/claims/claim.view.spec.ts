import { describe, expect, it } from '@jest/globals';
import {
  ClaimClosedError,
  NotApprovedError,
  opensNow,
  SeveralVersionsError,
  type ClaimedBackupStatus,
  type ClaimStatusReport,
} from '@wardkeep/client/internal';
import { FIXED_REASONS } from '@wardkeep/protocol/internal';
import { failureOf } from '../command/failure.js';
import { adviceOn } from '../command/advice.js';
import { claimStatusLines } from './claim.view.js';

const version = (backupVersion: number, device: number, isMeant: boolean): ClaimedBackupStatus => ({
  manifestId: `manifest-${String(backupVersion)}` as never,
  backupId: 'b',
  backupVersion,
  committedAt: Date.UTC(2031, 0, backupVersion, 12),
  device,
  isMeant,
  status: 'releasable',
  unlock: 'memorable',
  releasableAt: 1,
  guessesLeft: 10,
});
const linesWith = (fields: Partial<ClaimStatusReport>): string => {
  const report = {
    words: [],
    sent: null,
    outlook: 'waiting',
    status: 'approved',
    approvals: [],
    rejections: [],
    delayEndsAt: null,
    heirs: null,
    culprits: [],
    guardians: [],
  };
  const evidence = { documents: [], admittedBy: [] };
  return claimStatusLines({ ...report, evidence, backups: [], ...fields } as unknown as ClaimStatusReport).join('\n');
};
const linesOf = (...backups: ClaimedBackupStatus[]): string =>
  linesWith({ backups, outlook: backups.some(opensNow) ? 'ready' : 'waiting' });

describe('when a claim is shown', () => {
  it.each([
    [[1], 'with 1 of 2 approvals (guardian 1)'],
    [[1, 2], 'with 2 of 2 approvals (guardian 1, 2)'],
    [[1, 2, 3], 'with 3 approvals (guardian 1, 2, 3)'],
  ])('counts the approvals of %j where two are needed', (approvals, text) => {
    expect(linesWith({ approvals: approvals as never, approvalsNeeded: 2 })).toContain(text);
  });

  it('announces no end of a wait once the backup opens', () => {
    expect(linesWith({ delayEndsAt: 1, outlook: 'ready', backups: [version(1, 1, true)] })).not.toContain(
      'waiting time',
    );
  });

  it.each(['vetoed', 'rejected', 'withdrawn', 'expired'] as const)(
    'mentions no wait or pause once it is %s',
    (status) => {
      const waiting = { delayEndsAt: 1, hasPause: true } as const;
      expect(linesWith(waiting)).toMatch(/paused.*\nThe waiting time ends/);
      expect(linesWith({ ...waiting, status })).not.toMatch(/paused|waiting time/);
    },
  );

  it.each([
    ['not-found', /NO BACKUP.*restore/],
    ['waiting', /Next: wait/],
    ['unknown', /UNKNOWN what opens now/],
    ['locked', /no guesses are left/],
  ] as const)('gives the next step of the outlook %s', (outlook, advice) => {
    expect(linesWith({ outlook })).toMatch(advice);
  });

  it('says that its withdrawal is pending', () => {
    const act = { actId: 'w', type: 'withdraw', claimId: 'c', backupId: null, signedAt: 1, reversedBy: null };
    expect(linesWith({ pendingActs: [act] as never })).toMatch(/PENDING.*withdraw/);
  });

  it('offers no recovery of a backup that was vetoed after its release', () => {
    const backups = [{ ...version(1, 1, true), status: 'vetoed' as const }];
    expect(linesWith({ status: 'released', outlook: 'stopped', backups })).toMatch(/: vetoed.*\nNext: if someone else/);
  });

  it('asks for more approvals, and gives no date, while no backup has all that it needs', () => {
    const lacking = { ...version(1, 1, true), status: 'waiting', releasableAt: null } as const;
    const text = linesWith({ backups: [lacking], delayEndsAt: 1 });
    expect(text).toContain('Next: meet more guardians');
    expect(text).not.toContain('The waiting time ends');
    expect(linesOf(lacking, { ...lacking, backupId: 'c', releasableAt: 5 })).toMatch(/time ends[^]*Next: wait/);
  });

  it('tells the claimant to keep a vetoed claim for an override', () => {
    const advice = /keep this claim\. Ask the guardians to approve it and to override the stolen key/;
    expect(linesWith({ status: 'vetoed' })).toMatch(advice);
    expect(linesWith({ status: 'vetoed' })).not.toMatch(/closed|new one/);
    const { code, extras } = failureOf(new ClaimClosedError('vetoed'));
    expect(adviceOn(code, extras).join()).toMatch(advice);
  });

  it('lists no versions if there is only one', () => {
    expect(linesOf(version(1, 1, true))).not.toContain('device');
    expect(linesOf(version(1, 1, true))).toMatch(/claim recover --memorable-file F --out F$/);
  });

  it('lists several versions by date and device, and marks void ones', () => {
    const lines = linesOf({ ...version(2, 2, false), isVoid: true }, version(1, 1, false));
    expect(lines).toMatch(
      /manifest-2: version 2 of 2 Jan 2031.*, made by device 2, when someone else may have had it\n/,
    );
    expect(lines).toMatch(/manifest-1: version 1 of 1 Jan 2031.*, made by device 1\n/);
    expect(linesOf(version(2, 1, false), version(1, 1, false))).toMatch(/claim recover --backup ID --memorable-file/);
  });
});

describe('when a guardian has rejected a claim', () => {
  it.each([
    [FIXED_REASONS['given-up'], 'rejected the claim: given up'],
    [FIXED_REASONS['met-alive'], 'rejected the claim: guardians met this person alive'],
  ])('does not blame the identity check for %j', (reason, shown) => {
    const text = linesWith({ rejections: [1], decisions: [{ guardian: 1, decision: 'reject', reason }] } as never);
    expect(text).toContain(shown);
    expect(text).not.toContain('identity check');
  });

  it('shows the reason, if the guardian gave one', () => {
    const reason = { kind: 'not-reached', text: 'Please call 555' };
    const report = {
      claimId: 'first',
      words: [],
      sent: { display: 'LOEWE, ADA, 1984-02-29', contact: '' },
      status: 'open',
      approvals: [],
      rejections: [2, 3],
      decisions: [
        { guardian: 2, decision: 'approve', reason: null },
        { guardian: 2, decision: 'reject', reason },
        { guardian: 3, decision: 'reject', reason: null },
      ],
      delayEndsAt: null,
      expiresAt: 0,
      backups: [],
      heirs: null,
      evidence: { documents: [], admittedBy: [] },
      culprits: [],
      guardians: [],
    };
    const lines = claimStatusLines(report as unknown as ClaimStatusReport);
    expect(lines).toContain('Guardian 2 rejected the claim: the claimant could not be reached ("Please call 555").');
    expect(lines).toContain('Guardian 3 rejected the claim.');
    expect(lines.join('\n')).toContain('documents: LOEWE, ADA, 1984-02-29; no contact.');
    expect(lines.join('\n')).not.toContain('claim withdraw');
    const early = claimStatusLines({ ...report, rejections: [], decisions: [] } as unknown as ClaimStatusReport);
    expect(early.join('\n')).toContain(
      'If that is wrong: open a new claim, then wardkeep claim withdraw --claim first',
    );
  });
});

describe('when the claimant has to name a version', () => {
  it('lists the versions in the error advice', () => {
    const { code, extras } = failureOf(new SeveralVersionsError([version(2, 1, false), version(1, 1, false)]));
    const advice = adviceOn(code, extras).join('\n');
    expect(advice).toMatch(/manifest-2: version 2 of .*\n.*manifest-1: version 1 of .*\n.*--backup ID$/);
  });
});

describe('when heirs claim', () => {
  const about = { backupId: 'b', committedAt: 0, joined: null, together: null };
  const linesFor = (...heirs: object[]): string => {
    const report = {
      claimId: 'c',
      words: [],
      sent: null,
      status: 'approved',
      outlook: 'waiting',
      approvals: [1],
      rejections: [],
    };
    const rest = {
      delayEndsAt: null,
      culprits: [],
      guardians: [],
      backups: [],
      joins: [],
      evidence: { documents: [], admittedBy: [] },
      heirs,
    };
    return claimStatusLines({ ...report, ...rest } as unknown as ClaimStatusReport).join('\n');
  };

  it('shows the unmet condition of each backup, with its end date', () => {
    const waiting = { ...about, missing: 'DELAY_NOT_OVER', at: Date.UTC(2031, 0, 5, 12) };
    const few = { ...about, missing: 'JOINS_TOO_FEW', at: null, joined: 1, together: 2 };
    const lines = linesFor(waiting, few);
    expect(lines).toMatch(/the waiting time is not over; until 5 Jan 2031/);
    expect(lines).toContain('confirmed by the guardians (1 of 2).');
    expect(lines).toMatch(/wardkeep claim join TARGET c$/);
  });

  it.each([
    [{ missing: 'NOT_MATCHED' }, /Next: ask the guardians to confirm/],
    [{ missing: 'EVIDENCE_MISSING' }, /Next: show the guardians/],
    [{ missing: 'DEATH_UNCHECKED' }, /Next: show the guardians/],
    [{ missing: 'JOINS_TOO_FEW', joined: 1, together: 2 }, /Next: each heir who has joined meets/],
  ])('advises no wait while guardians must act: %j', (fields, advice) => {
    const heirs = [{ ...about, at: null, ...fields }] as never;
    expect(linesWith({ heirs, joins: [{ words: [], joinedAt: 1 }] })).toMatch(advice);
  });

  it("advises waiting if only a sibling's backup is unmatched", () => {
    const waiting = { ...about, missing: 'DELAY_NOT_OVER', at: 5 };
    expect(linesFor(waiting, { ...about, missing: 'NOT_MATCHED', at: null })).toMatch(/Next: wait/);
  });

  it.each([
    [undefined, /Next: if someone else has the owner's device, keep this claim/],
    [{ endsAt: null }, /if it was left to you, ask the guardians.*\nNext: .*is meant for you, ask the guardians/],
    [{ endsAt: 5 }, /goes on .*\nNext: wait/],
  ])('advises waiting for a stopped backup only if its dispute has an end: %j', (dispute, advice) => {
    expect(linesFor({ ...about, missing: 'CLAIM_VETOED', at: null, dispute })).toMatch(advice);
  });

  it('prints an unknown condition code from a newer node as it is', () => {
    expect(linesFor({ ...about, missing: 'MOON_WRONG', at: null })).toContain('MOON_WRONG');
  });
});

describe('when heirs try to recover too early', () => {
  it('exits with 4 and names the unmet condition', () => {
    const heirs = [{ backupId: 'b', missing: 'HELD', at: 5 }];
    const standing = { approvals: 3, approvalsNeeded: 3, delayEndsAt: null, heirs };
    const { exitCode, code, extras } = failureOf(new NotApprovedError(standing));
    expect([exitCode, code]).toEqual([4, 'NOT_APPROVED']);
    expect(adviceOn(code, extras)).toContain('Missing: a guardian has requested more time.');
  });
});

describe('when an approved claim can open nothing', () => {
  const textOf = (changes: object): string => {
    const votes = {
      status: 'approved',
      approvals: [1, 2],
      rejections: [],
      culprits: [],
      guardians: [],
      delayEndsAt: null,
    };
    const report = { ...votes, words: [], sent: null, heirs: null, backups: [], evidence: { documents: [] } };
    return claimStatusLines({ ...report, ...changes } as unknown as ClaimStatusReport).join('\n');
  };

  it.each([
    ['deleted', 'override the owner key'],
    ['damaged', 'repair'],
    ['left-behind', 'share files'],
    ['after-release', 'open a new claim'],
  ])('gives the advice for “%s”, instead of waiting or checking the name', (reason, advice) => {
    const text = textOf({ outlook: 'stopped', unavailable: [{ backupId: 'b', reason }] });
    expect(text).toContain(advice);
    expect(text).not.toContain('Next: wait');
    const { code, extras } = failureOf(
      Object.assign(new Error('x'), { code: 'BACKUP_NOT_FOUND', unavailable: reason }),
    );
    expect(adviceOn(code, extras)).toEqual([expect.stringContaining(advice)]);
  });

  it.each([
    [{ status: 'ready' }, true],
    [{ status: 'vetoed' }, false],
    [{ status: 'locked' }, false],
    [{ status: 'waiting' }, false],
    [{ status: 'ready', deletedAt: 1 }, false],
  ])('suggests `claim recover` if the last unfinished item is %j: %s', (item, isSuggested) => {
    const items = [{ status: 'restored', isFinished: true }, item];
    const text = textOf({ status: 'released', outlook: 'ready', backups: [version(1, 1, true)], items });
    expect(text).toContain(isSuggested ? 'Next: wardkeep claim recover' : 'Next: follow the advice above.');
  });

  it("does not suggest `claim recover` for a thief's version of a restored backup", () => {
    const backups = [
      { ...version(2, 1, false), isVoid: true },
      { ...version(1, 1, false), status: 'released' },
    ];
    const next = (...items: object[]) =>
      textOf({ status: 'released', outlook: 'ready', backups, items }).split('\n').at(-1);
    expect(next({ status: 'restored' })).toContain('Next: wardkeep check-up');
    expect(next({ status: 'restored' }, { status: 'waiting' })).toBe('Next: follow the advice above.');
  });

  it.each([
    [['ok', 'ok', 'ok'], undefined],
    [['ok', 'ok', 'skipped'], 'No status from guardian 3.'],
    [['ok', 'ok', 'unreachable'], 'No status from guardian 3.'],
    [['ok', 'refused', 'unreachable'], expect.stringMatching(/guardian 2, 3\. .*may be incomplete/)],
  ])('reports outages among %j', (outcomes, expected) => {
    const guardians = outcomes.map((outcome, at) => ({ index: at + 1, outcome }));
    expect(/^No status.*/m.exec(textOf({ guardians, approvalsNeeded: 2 }))?.[0]).toEqual(expected);
  });

  it('tells a new beneficiary when to claim again', () => {
    const item = { backupId: 'b', committedAt: 0, missing: 'EXECUTOR_NOT_NAMED', at: null, joined: null };
    const text = textOf({ heirs: [{ ...item, claimAgainAt: Date.UTC(2031, 5, 1) }] });
    expect(text).toMatch(/too recently for this claim; open a new claim from .*2031/);
    expect(text).not.toContain('Next: wait');
  });
});

it.each([[[]], [[2]]])(
  'tells heirs of an unmatched backup about a new claim only after a rejection: %j',
  (rejections) => {
    const heirs = [{ backupId: 'b', committedAt: 0, missing: 'NOT_MATCHED', at: null, joined: null, together: null }];
    const lists = { words: [], approvals: [], decisions: [], backups: [], culprits: [], guardians: [] };
    const evidence = { documents: [], admittedBy: [] };
    const report = { ...lists, status: 'approved', sent: null, delayEndsAt: null, evidence, rejections, heirs };
    expect(
      claimStatusLines(report as never)
        .join()
        .includes('open a new claim now'),
    ).toBe(rejections.length > 0);
  },
);

it('allows that guardians have already blocked the lost device', () => {
  const progress = { restored: 1, total: 2, isLockedOut: false, unavailable: [] };
  expect(linesWith({ progress })).toContain('Unless guardians have blocked it as stolen, the lost device can still');
});
