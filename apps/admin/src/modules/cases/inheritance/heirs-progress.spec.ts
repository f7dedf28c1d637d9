import { describe, expect, it } from '@jest/globals';
import type { CaseView, HeirsRejectionCode } from '@wardkeep/protocol';
import en from '../../../messages/cases.en.json' with { type: 'json' };
import { stepOf } from './heirs-progress.js';

/** Every code there is: another one does not compile without a line here. */
const CODES: Readonly<Record<HeirsRejectionCode, string>> = {
  NOT_MATCHED: 'match',
  EVIDENCE_MISSING: 'match',
  DEATH_UNCHECKED: 'match',
  EXECUTOR_NOT_NAMED: 'match',
  JOINS_TOO_FEW: 'match',
  DELAY_NOT_OVER: 'wait',
  OWNER_NOT_SILENT: 'wait',
  HELD: 'wait',
  CLAIM_VETOED: 'match',
  CLAIM_EXPIRED: 'match',
};

const caseWith = (missing: readonly (string | null)[], changes: object = {}): CaseView => {
  const backups = missing.map((code) => ({ heirs: { missing: code } }));
  return { status: 'approved', isAdmitted: true, approvedAt: 1, backups, ...changes } as unknown as CaseView;
};

describe('when heirs claim something', () => {
  it('is first about letting them in, then about votes', () => {
    expect(stepOf(caseWith([], { status: 'open', isAdmitted: false, approvedAt: null }))).toBe('admit');
    expect(stepOf(caseWith([], { status: 'open', approvedAt: null }))).toBe('vote');
    expect(stepOf(caseWith([]))).toBe('match');
  });

  it.each(Object.entries(CODES))('says in plain words what is missing for %s', (code, step) => {
    expect(stepOf(caseWith([code]))).toBe(step);
    expect(Object.hasOwn(en.heirs.missing, code)).toBe(true);
  });

  it('goes by the backup that has come furthest, and ends with the claim', () => {
    expect(stepOf(caseWith(['NOT_MATCHED', 'HELD']))).toBe('wait');
    expect(stepOf(caseWith(['HELD', null]))).toBe('collect');
    expect(stepOf(caseWith([null], { status: 'released' }))).toBeNull();
    expect(stepOf(caseWith([], { status: 'rejected' }))).toBeNull();
  });
});
