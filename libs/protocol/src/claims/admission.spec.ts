import { describe, expect, it } from '@jest/globals';
import { EPOCHS, FIRST, flipBitOf, guardianStatement } from '../membership/members.fixture.js';
import { LIMITS } from '../limits.js';
import { admittersOf, evidenceListDecision, verifyAdmission } from './admission.js';
import { CLAIM_ID, codeOf, OTHER_CLAIM_ID, voteOf } from './claims.fixture.js';

const admissionBy = (index: number, claimId = CLAIM_ID, { config } = FIRST) =>
  guardianStatement(config, index, 'admission', { claimId });

describe.each(EPOCHS)('when an admission is verified in epoch $epoch', (federation) => {
  const expected = { membership: federation.membership, claimId: CLAIM_ID };
  const text = admissionBy(3, CLAIM_ID, federation);

  it('returns the admitting guardian', () => {
    expect(verifyAdmission(text, expected).by).toMatchObject({ index: 3, configId: federation.config.id });
  });

  it('rejects an admission for another claim, or with a flipped bit', async () => {
    expect(await codeOf(() => verifyAdmission(text, { ...expected, claimId: OTHER_CLAIM_ID }))).toBe('WRONG_SUBJECT');
    expect(await codeOf(() => verifyAdmission(flipBitOf(text, CLAIM_ID), expected))).toBe('SIGNATURE_INVALID');
  });
});

describe('admittersOf', () => {
  const { membership } = FIRST;
  const admission = verifyAdmission(admissionBy(2), { membership, claimId: CLAIM_ID });

  it('counts admissions and approvals, each guardian once, and no rejection', () => {
    const votes = [voteOf(1, 'reject'), voteOf(2), voteOf(3)];
    expect([...admittersOf({ admissions: [admission], votes })].sort()).toEqual([2, 3]);
    expect([...admittersOf({ admissions: [], votes: [voteOf(1, 'reject')] })]).toEqual([]);
  });

  it('still counts a guardian that has retracted its approval', () => {
    expect([...admittersOf({ admissions: [], votes: [voteOf(1), voteOf(1, 'reject')] })]).toEqual([1]);
  });
});

describe('when another evidence list is added to a claim', () => {
  const digests = Array.from({ length: LIMITS.evidenceFiles + 1 }, (_, at) => `digest ${String(at)}`);
  const none = { isAdmitted: false, lists: 0, named: new Set<string>() };

  it('gives ADMISSION_NEEDED for a third list before the claim is admitted', () => {
    expect(evidenceListDecision({ ...none, lists: 1 }, ['a'])).toEqual({ allowed: true });
    expect(evidenceListDecision({ ...none, lists: 2 }, ['a'])).toMatchObject({ code: 'ADMISSION_NEEDED' });
    expect(evidenceListDecision({ ...none, lists: 2, isAdmitted: true }, ['a'])).toEqual({ allowed: true });
  });

  it('gives EVIDENCE_TOO_MUCH beyond ten files, but allows the same files to be listed again', () => {
    const ten = digests.slice(1);
    const full = { isAdmitted: true, lists: 3, named: new Set(ten) };
    expect(evidenceListDecision({ ...full, named: new Set() }, ten)).toEqual({ allowed: true });
    expect(evidenceListDecision(full, ten)).toEqual({ allowed: true });
    expect(evidenceListDecision(full, digests.slice(0, 1))).toMatchObject({ code: 'EVIDENCE_TOO_MUCH' });
  });
});
