import { describe, expect, it } from '@jest/globals';
import type { BackupId } from '@wardkeep/protocol/internal';
import { checkUpLines, claimViews, findUnknownClaimsError } from './check-up.view.js';
import { findShortageError } from './shortage.view.js';
import { enrolmentLines } from './pending-enrolments.view.js';

/** A check-up that reached enough guardians and has no findings. */
const NO_FINDINGS: Parameters<typeof checkUpLines>[0] = {
  backups: [],
  claims: [],
  deaths: [],
  moved: null,
  attended: null,
  claimsKnown: true,
  guardians: [],
  clockAheadMs: null,
};

const claim = (status: string): Parameters<typeof checkUpLines>[0]['claims'][number] => ({
  claimId: 'c',
  backupId: 'b',
  kind: 'recovery',
  guardians: [1, 2],
  words: ['one', 'two', 'three', 'four', 'five', 'six'],
  status,
  openedAt: 0,
  approvals: 2,
  releasableAt: null,
});

describe('when a check-up finds a claim', () => {
  it.each(['open', 'approved', 'waiting', 'releasable'])('says how to veto one that is %s', (status) => {
    const text = checkUpLines({ ...NO_FINDINGS, claims: [claim(status)] }).join('\n');
    expect(text).toContain('wardkeep veto "one two three four five six"');
    expect(text).not.toContain('heir');
  });

  it("warns that an inheritance claim reports the owner's death", () => {
    const claims = [{ ...claim('open'), kind: 'inheritance' as const }];
    const found = { ...NO_FINDINGS, claims };
    expect(checkUpLines(found).join('\n')).toContain('someone has reported your death and claims as your heir');
  });

  it('raises one alarm for several backups, even if one is already released', () => {
    const lines = checkUpLines({ ...NO_FINDINGS, claims: [claim('released'), { ...claim('waiting'), backupId: 'd' }] });
    expect(lines.filter((line) => line.startsWith('CLAIM'))).toEqual([expect.stringContaining('waiting')]);
    expect(lines.filter((line) => line.includes('wardkeep veto'))).toHaveLength(1);
    expect(lines.filter((line) => line.includes('on backup'))).toEqual(['  on backup b: released', '  on backup d']);
  });

  it('names its backup, and gives no release date once it is vetoed', () => {
    const linesOf = (status: string) =>
      checkUpLines({ ...NO_FINDINGS, claims: [{ ...claim(status), releasableAt: 1 }] });
    expect(linesOf('approved')).toContainEqual(expect.stringContaining('released after'));
    expect(linesOf('vetoed').slice(1)).toEqual(['  on backup b']);
  });

  it('offers no deadline for a check-in once it has passed', () => {
    const textAt = (answerBy: number) =>
      checkUpLines({ ...NO_FINDINGS, deaths: [{ backupId: 'b', heardAt: 0, answerBy, isAnswered: false }] }).join();
    expect(textAt(Date.now() + 60_000)).toContain('Check in by');
    expect(textAt(Date.now() - 60_000)).toMatch(/time to answer ended .* Check in now: wardkeep check-in/);
  });

  it('suggests a check-in until a death notice is answered', () => {
    const death = { backupId: 'b', heardAt: 0, answerBy: 1, isAnswered: false };
    const linesOf = (isAnswered: boolean) =>
      checkUpLines({ ...NO_FINDINGS, deaths: [{ ...death, isAnswered }] }).join('\n');
    expect(linesOf(false)).toContain('wardkeep check-in --backup b');
    expect(linesOf(true)).toBe('No claims to warn you about.');
  });

  it.each(['rejected', 'vetoed', 'withdrawn', 'expired', 'released'])('suggests no veto if it is %s', (status) => {
    const text = checkUpLines({ ...NO_FINDINGS, claims: [claim(status)] }).join('\n');
    expect(text).toContain(`CLAIM c: ${status}`);
    expect(text).not.toContain('veto "');
  });
});

describe('when a check-up finds that guardians have changed', () => {
  it('says who left and who joined', () => {
    const text = checkUpLines({ ...NO_FINDINGS, moved: { from: 1, to: 2, left: [2], joined: [6, 7] } }).join('\n');
    expect(text).toContain('from epoch 1 to 2. Left: 2. Joined: 6, 7.');
    expect(checkUpLines(NO_FINDINGS).join('\n')).not.toContain('changed');
  });

  it.each([
    [[3], true],
    [[2], false],
    [[0], false],
    [[3, 0], false],
  ])('with backups held by %j of 3, says that nothing needs doing: %s', (counts, isReassured) => {
    const backups = counts.map((healthy) => ({
      ...{ backupId: 'b', backupVersion: 1, label: 'wallet', takenOver: null },
      ...{ healthy, underHeld: healthy < 3, recoverable: healthy >= 2 },
      guardians: [1, 2, 3].map((index) => ({
        index,
        holding: index <= healthy ? ('healthy' as const) : ('missing' as const),
      })),
    }));
    const text = checkUpLines({ ...NO_FINDINGS, backups, moved: { from: 1, to: 2, left: [], joined: [] } }).join('\n');
    expect(text.includes('you need not do anything')).toBe(isReassured);
  });

  const HELD = {
    ...{ backupId: 'b', backupVersion: 1, label: 'wallet', takenOver: null },
    ...{ healthy: 3, underHeld: false, recoverable: true, guardians: [] },
  };
  it.each([
    ['nothing', {}, true],
    ['a vetoed claim', { claims: [claim('vetoed')] }, true],
    ['an open claim', { claims: [claim('open')] }, false],
    ['a releasable claim', { claims: [claim('releasable')] }, false],
    ['a release', { claims: [claim('released')] }, false],
    ['a claim on another item', { claims: [{ ...claim('vetoed'), otherItem: claim('waiting') }] }, false],
    ['a release of another item', { exposures: [{ backupId: 'd', kind: null }] }, false],
    ['a pending veto', { pendingActs: [{ type: 'veto', claimId: 'c' }] }, false],
    ['a death notice', { deaths: [{ backupId: 'b', heardAt: 0, answerBy: 1, isAnswered: false }] }, false],
    ['no word about claims', { claimsKnown: false }, false],
    ['a deletion', { backups: [{ ...HELD, deletedFrom: 1 }] }, false],
    ['a take-over', { backups: [{ ...HELD, takenOver: { at: 0, approvals: 2 } }] }, false],
    ['no spare', { backups: [{ ...HELD, hasNoSpare: true }] }, false],
    ['blocked heirs', { backups: [{ ...HELD, areHeirsBlocked: true }] }, false],
    ['a forgotten change', { backups: [{ ...HELD, hasForgottenChange: true }] }, false],
  ])('with %s beside a backup that all hold, reassures the owner only if she can rest', (_, findings, isReassured) => {
    const moved = { from: 1, to: 2, left: [], joined: [] };
    const text = checkUpLines({ ...NO_FINDINGS, backups: [HELD], moved, ...findings } as typeof NO_FINDINGS).join('\n');
    expect(text.includes('you need not do anything')).toBe(isReassured);
  });

  it('says that nobody left or joined after a refresh', () => {
    const [line] = checkUpLines({ ...NO_FINDINGS, moved: { from: 1, to: 3, left: [], joined: [] } });
    expect(line).toContain('Left: nobody. Joined: nobody.');
  });
});

describe('when a check-up finds no claim', () => {
  it('reports no claims only if enough guardians responded', () => {
    expect(checkUpLines(NO_FINDINGS)).toEqual(['No claims to warn you about.']);
    expect(checkUpLines({ ...NO_FINDINGS, claimsKnown: false })).toEqual(['UNKNOWN whether there are claims.']);
  });
});

describe('when a check-up finds that the backup was taken over', () => {
  it('shows the date and the approvals, and does not report the backup as lost', () => {
    const backup = {
      ...{ backupId: 'b', backupVersion: 2, label: 'wallet', healthy: 0, underHeld: true, recoverable: false },
      guardians: [{ index: 1, holding: 'refused' as const }],
      takenOver: { at: Date.UTC(2026, 11, 3), approvals: 2 },
    };
    const text = checkUpLines({ ...NO_FINDINGS, backups: [backup] });
    expect(text[0]).toMatch(/^wallet .*taken over on .*2026.* 2 guardians approved/);
    expect(text.join(' ')).toContain('If that was not you, move your funds to a new wallet and call your guardians');
    expect(text.join(' ')).not.toMatch(/cannot be recovered|rotate/);
  });
});

describe('when a guardian was restored on its operator’s attestation alone', () => {
  const linesOf = (moreGuesses: number) =>
    checkUpLines({ ...NO_FINDINGS, attended: { guardians: [3], moreGuesses } }).join('\n');

  it('names the guardian, and the extra guesses that an attacker may have had', () => {
    expect(linesOf(10)).toContain("Restored on its operator's attestation alone: guardian 3.");
    expect(linesOf(10)).toContain('an attacker may have had up to 10 extra guesses');
    expect(linesOf(0)).not.toContain('guesses');
  });
});

it.each([true, false])('says whether a claim is for an item of the former device: %s', (isForOtherItem) => {
  const report = { ...claim('waiting'), claim: '', isForOtherItem };
  const claims = claimViews([{ ...report, claimId: 'A'.repeat(43), reports: new Map([[1, report]]) }]);
  expect(
    checkUpLines({ ...NO_FINDINGS, claims })
      .join()
      .includes('former device'),
  ).toBe(isForOtherItem);
});

it.each([
  ['released', true, false, 1],
  ['released', true, true, 0],
  ['released', false, false, 0],
  ['waiting', true, false, 1],
])('for a %s claim (other item: %s, own: %s), prints %i veto commands', (status, hasOther, isOwn, count) => {
  const report = { ...claim(status), claim: '' };
  const upgraded = { ...report, ...(hasOther && { otherItem: { status: 'waiting', releasableAt: 7 } }) };
  const claims = claimViews([
    {
      ...report,
      claimId: 'A'.repeat(43),
      reports: new Map([
        [1, report],
        [2, upgraded],
      ]),
    },
  ]);
  const lines = checkUpLines({ ...NO_FINDINGS, claims }, [], isOwn ? claims : []);
  expect(lines.filter((line) => line.includes('wardkeep veto'))).toHaveLength(count);
});

it.each([
  [{}, true],
  [{ obstacle: 'outdated' }, false],
  [{ obstacle: 'deleted' }, false],
  [{ code: 'ENROLMENT_OUTDATED' }, false],
] as const)('advises --resume for a pending renewal with %j: %s', (given, isAdvised) => {
  const [line] = enrolmentLines([
    { backupId: 'b' as BackupId, label: '', status: 'needs-owner', code: null, ...given },
  ]);
  expect(line?.includes('--resume')).toBe(isAdvised);
});

it('advises the command that began a pending attempt', () => {
  const attempt = { backupId: 'b' as BackupId, label: '', status: 'needs-owner', code: null } as const;
  expect([...enrolmentLines([attempt]), ...enrolmentLines([attempt], [attempt])]).toEqual([
    expect.stringContaining('wardkeep enrol --resume'),
    expect.stringContaining('wardkeep renew --resume'),
  ]);
});

it('names the refusal that stopped a pending enrolment', () => {
  const attempt = { backupId: 'b' as BackupId, label: '', status: 'needs-owner', code: 'OWNER_KEY_REPLACED' } as const;
  expect(enrolmentLines([attempt])).toEqual([expect.stringContaining('OWNER_KEY_REPLACED')]);
});

it.each([
  ['recovery', 'taken over this will unopened'],
  ['inheritance', 'has opened'],
] as const)('says what a released %s did to a will', (kind, text) => {
  expect(checkUpLines({ ...NO_FINDINGS, claims: [{ ...claim('released'), kind }] }, ['b']).join()).toContain(text);
});

it.each([
  [['b'], 'Will (b,'],
  [[], 'Backup (b,'],
])('names an item without a label, if the wills are %j', (willIds, name) => {
  const health = { healthy: 0, underHeld: false, recoverable: true, guardians: [], takenOver: null };
  const backups = [{ backupId: 'b', backupVersion: 1, label: '', ...health }];
  expect(checkUpLines({ ...NO_FINDINGS, backups }, willIds)[0]).toContain(name);
});

it('tells the owner of a lost backup to save it again, and offers no repair', () => {
  const health = { healthy: 1, underHeld: true, recoverable: false, guardians: [], takenOver: null };
  const backups = [{ backupId: 'b', backupVersion: 1, label: '', isLost: true as const, ...health }];
  const text = checkUpLines({ ...NO_FINDINGS, backups }).join();
  expect(text).toMatch(/LOST: .*wardkeep renew --backup=b/);
  expect(text).not.toContain('repair');
  // A fire may have forgotten that this device recovered the backup, while its older version can still be claimed.
  expect(text).toContain('cannot see or stop a claim');
  expect(text).toContain('may not see one on a LOST backup');
  expect(text).not.toMatch(/No claims|cannot be recovered/);
});

it('does not call a backup lost while an older version of it opens', () => {
  const health = { healthy: 0, underHeld: true, recoverable: false, guardians: [], takenOver: null };
  const backups = [{ backupId: 'b', backupVersion: 2, label: '', isLost: true as const, olderVersion: 1, ...health }];
  const text = checkUpLines({ ...NO_FINDINGS, backups }).join();
  expect(text).toMatch(/Version 1 opens instead, with the secrets, words and heirs.*wardkeep renew/);
  expect(text).not.toContain('LOST: ');
});

it.each([
  [{ isRecoverable: true }, undefined],
  [{ isRecoverable: false, deletedFrom: 1 }, undefined],
  [{ isRecoverable: false, takenOver: { at: 1 } }, undefined],
  [{ isRecoverable: false }, 'STATUS_UNKNOWN'],
  [{ isRecoverable: false, isLost: true }, 'BACKUP_NOT_HELD'],
  [{ isRecoverable: true, hasForgottenChange: true }, 'BACKUP_NOT_HELD'],
])('ends a check-up that finds %j with the error %s', (health, code) => {
  expect(findShortageError([{ takenOver: null, ...health } as never])?.code).toBe(code);
});

it('tells the owner to recover again if the guardians have forgotten her recovery', () => {
  const health = { healthy: 0, underHeld: true, recoverable: false, guardians: [], takenOver: null };
  const loss = { isLost: true, isRecoveryForgotten: true } as const;
  const backups = [{ backupId: 'b', backupVersion: 2, label: '', ...loss, ...health }];
  const text = checkUpLines({ ...NO_FINDINGS, backups }).join();
  expect(text).toMatch(/RECOVERY FORGOTTEN: .*wardkeep claim open/);
  expect(text).not.toMatch(/LOST|wardkeep renew|No claims/);
});

it('asks the owner to repeat a change that the guardians have forgotten', () => {
  const health = { healthy: 3, underHeld: false, recoverable: true, guardians: [], takenOver: null };
  const backups = [{ backupId: 'b', backupVersion: 1, label: '', hasForgottenChange: true as const, ...health }];
  expect(checkUpLines({ ...NO_FINDINGS, backups }).join()).toMatch(/FORGOTTEN: .*Repeat it/);
});

it('reports the release of an item that this device lacks', () => {
  const text = checkUpLines({
    ...NO_FINDINGS,
    claims: [],
    exposures: [{ backupId: 'will', kind: null }] as never,
  }).join();
  expect(text).toMatch(/RELEASED: .* item will.*move your funds.*wardkeep answer moved --backup=will/);
  expect(text).not.toContain('No claims');
});

it.each([
  [null, 'CLAIMS_UNKNOWN'],
  [7_200_000, 'CLOCK_WRONG'],
])('fails an unheard check-up whose clock is ahead by %s ms with %s', (clockAheadMs, code) => {
  expect(findUnknownClaimsError({ isHeard: false, clockAheadMs } as never)).toMatchObject({ code });
});

it('names the items that the folder lacks', () => {
  expect(checkUpLines({ ...NO_FINDINGS, otherBackups: ['b'] })[0]).toContain('Your item b is not in this folder');
});
