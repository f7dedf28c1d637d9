import { describe, expect, it } from '@jest/globals';
import { FederationSize, statementIdField, type BackupId } from '@wardkeep/protocol/internal';
import { takeOverOf, deathReports, mailSendersOf, findAttendedRestores } from './findings.js';

const SIZE = FederationSize.of(5, 3, 3);
const takeOver = (at: number, approvals = 3, backupId = 'mine') => ({ takeOvers: [{ backupId, at, approvals }] });

describe('when guardians report that a backup was taken over', () => {
  it('accepts t reports, and uses their median time and approvals', () => {
    const answers = new Map([
      [1, takeOver(1, 99)],
      [2, takeOver(500)],
      [4, takeOver(510)],
    ]);
    expect(takeOverOf('mine', answers, SIZE)).toEqual({ at: 500, approvals: 3 });
  });

  it('ignores fewer than t reports, and reports about another backup', () => {
    const answers = new Map([
      [1, takeOver(500)],
      [2, takeOver(500)],
      [3, takeOver(500, 3, 'another')],
      [4, { takeOvers: [] }],
    ]);
    expect(takeOverOf('mine', answers, SIZE)).toBeNull();
  });
});

const DAY = 86_400_000;
const report = (heardAt: number, isAnswered: boolean, notice = 'A') => ({
  deaths: [{ noticeId: statementIdField.parse(notice.repeat(43)), backupId: 'mine', heardAt, isAnswered }],
});

describe('when guardians report a death notice', () => {
  it('dates it from the earliest report, and marks it answered only if all reports do', () => {
    const [seen, ...others] = deathReports(
      new Map([
        [1, report(20, true)],
        [2, report(10, false)],
        [3, { deaths: [] }],
      ]),
    );
    expect(seen).toEqual({ backupId: 'mine', heardAt: 10, answerBy: 10 + 14 * DAY, isAnswered: false });
    expect(others).toEqual([]);
    expect(
      deathReports(
        new Map([
          [1, report(20, true)],
          [2, report(10, true)],
        ]),
      ),
    ).toMatchObject([{ isAnswered: true }]);
  });

  it('lists different notices separately, newest first', () => {
    const seen = deathReports(
      new Map([
        [1, report(10, true)],
        [2, report(50, false, 'E')],
      ]),
    );
    expect(seen.map(({ heardAt }) => heardAt)).toEqual([50, 10]);
  });
});

it('counts a guardian with another policy as neither able nor unable to send warnings', () => {
  const answers = new Map([
    [1, { statements: ['policy 2'], warnsByMail: ['mine'] }],
    [2, { statements: ['policy 2'], warnsByMail: ['another'] }],
    [4, { statements: ['policy 3'], warnsByMail: ['mine'] }],
  ]);
  const backup = { backupId: 'mine' as BackupId, policy: 'policy 2' };
  expect(mailSendersOf(backup, answers)).toEqual({ senders: [1], nonSenders: [2] });
});

const PATHS = [
  { unlock: 'memorable', guessLimit: 8 },
  { unlock: 'quorum', guessLimit: 30 },
] as const;
const found = (size: FederationSize, ...indexes: number[]) => findAttendedRestores({ attended: indexes, size }, PATHS);

describe('when guardians were restored on their operators’ attestation alone', () => {
  it('returns null if there are none', () => {
    expect(found(FederationSize.of(5, 3, 3))).toBeNull();
  });

  it('reports extra guesses only with at least t + q − n such guardians', () => {
    expect(found(FederationSize.of(5, 3, 3), 2)).toEqual({ guardians: [2], moreGuesses: 8 });
    expect(found(FederationSize.of(5, 3, 4), 2)).toEqual({ guardians: [2], moreGuesses: 0 });
    expect(found(FederationSize.of(5, 3, 4), 2, 4)).toEqual({ guardians: [2, 4], moreGuesses: 8 });
  });
});
