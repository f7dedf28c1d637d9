import { describe, expect, it } from '@jest/globals';
import { FIRST, ISSUED_AT } from '../membership/members.fixture.js';
import { parseEnvelopeOf, signStatement } from '../statements/envelope.js';
import { CLAIM_ID, codeOf, keyOf, OTHER_CLAIM_ID, textOf } from './claims.fixture.js';
import { verifyWithdrawal } from './claim.js';

const { federationId } = FIRST.config;
const withdrawal = (change: object = {}, by = 'session'): string => {
  const signer = { role: 'claimant', key: textOf(by) };
  const common = { type: 'withdraw', version: 1, federationId, epoch: 7, signer, issuedAt: ISSUED_AT };
  return signStatement({ ...common, claimId: CLAIM_ID, ...change } as never, keyOf(by)).text;
};
const verify = (text: string) =>
  verifyWithdrawal(parseEnvelopeOf(text, 'withdraw'), {
    federationId,
    claimId: CLAIM_ID,
    sessionKey: textOf('session'),
  });

describe('verifyWithdrawal', () => {
  it('accepts a withdrawal from any epoch', () => {
    expect(verify(withdrawal()).body).toMatchObject({ claimId: CLAIM_ID, epoch: 7 });
  });

  it.each<[string, string, string]>([
    ['of another claim', withdrawal({ claimId: OTHER_CLAIM_ID }), 'WRONG_SUBJECT'],
    ['by another session key', withdrawal({}, 'stranger'), 'WRONG_SIGNER'],
    ['of another federation', withdrawal({ federationId: CLAIM_ID }), 'WRONG_FEDERATION'],
    ['with an altered issuedAt', withdrawal().replace(String(ISSUED_AT), String(ISSUED_AT + 1)), 'SIGNATURE_INVALID'],
  ])('rejects a withdrawal %s', async (_, text, code) => {
    expect(await codeOf(() => verify(text))).toBe(code);
  });
});
