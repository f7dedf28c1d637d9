import { describe, expect, it } from '@jest/globals';
import { CASE_STAGES, CASE_TASKS, type CaseBackup, type CaseView } from '@wardkeep/operator';
import type { HeirsRejectionCode } from '@wardkeep/protocol/internal';
import en from '../../messages/cases.en.json' with { type: 'json' };
import { hasReleaseDate, isUnderWay, noonOf } from './case-state.js';

const backupOf = (status: string, changes: object = {}) =>
  ({ status, isSuperseded: false, heirs: null, ...changes }) as CaseBackup;
const caseOf = (status: string, ...backups: CaseBackup[]) => ({ status, backups }) as unknown as CaseView;

describe('when a case is shown', () => {
  it('stays open after a release only while another backup can follow', () => {
    const both = caseOf('released', backupOf('released'), backupOf('waiting'));
    expect([isUnderWay(both), isUnderWay({ ...both, hasEnded: true })]).toEqual([true, false]);
    expect(isUnderWay(caseOf('released', backupOf('released')))).toBe(false);
  });

  it.each([
    ['approved', backupOf('waiting'), true],
    ['approved', backupOf('vetoed'), false],
    ['approved', backupOf('superseded'), false],
    ['approved', backupOf('expired'), false],
    ['approved', backupOf('blocked'), false],
    ['withdrawn', backupOf('withdrawn'), false],
  ])('shows a release date only if a release is possible: %s %j', (status, backup, expected) => {
    expect(hasReleaseDate(caseOf(status, backup), backup)).toBe(expected);
  });

  it('keeps a date of death on its day in every time zone', () => {
    const noon = new Date(noonOf('2026-11-02'));
    expect([noon.getDate(), noon.getHours()]).toEqual([2, 12]);
  });

  it('has a text for every stage, task and unmet condition', () => {
    const conditions: Readonly<Record<HeirsRejectionCode, string>> = en.heirs.missing;
    expect(Object.keys(conditions)).toHaveLength(10);
    for (const texts of [en.status, en.case.meaning])
      expect(Object.keys(texts)).toEqual(expect.arrayContaining([...CASE_STAGES]));
    for (const texts of [en.task.badge, en.task.text]) expect(new Set(Object.keys(texts))).toEqual(new Set(CASE_TASKS));
  });
});
