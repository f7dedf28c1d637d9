import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady, encodeBase64url } from '@wardkeep/crypto/internal';
import { parseLookupId } from '../encryption/identity/lookup-id.js';
import type { FederationId } from '../statements/fields.js';
import {
  inviteKeyOf,
  inviteUse,
  isSlipFor,
  signInviteUse,
  slipDigestOf,
  slipSaltOf,
  verifyInviteUse,
} from './invite-use.js';

const filled = (fill: number, length = 32): string => encodeBase64url(new Uint8Array(length).fill(fill));
const TOKEN = new Uint8Array(16).fill(7);
const FEDERATION = filled(1) as FederationId;
const OWNER = filled(2);

describe('when an enrolment token is used', () => {
  beforeAll(cryptoReady);

  it('proves possession of the token, without revealing it, for one owner key and federation', () => {
    const use = inviteUse.parse(signInviteUse(TOKEN, FEDERATION, OWNER));
    expect(verifyInviteUse(use, FEDERATION, OWNER)).toBe(encodeBase64url(inviteKeyOf(TOKEN).publicKey));
    expect(JSON.stringify(use)).not.toContain(encodeBase64url(TOKEN));
  });

  it('matches the frozen vector', () => {
    expect(signInviteUse(TOKEN, FEDERATION, OWNER)).toMatchInlineSnapshot(`
     {
       "tokenKey": "q82QxeWkxaHvg-7gc25c9D8ZMD4nOt809JtimnnrvlA",
       "tokenSignature": "m5-jcfbOsV4WdMiKgAQxLwrlTN9pr9gcwz0VcQECxMtKKWdaNA6YByO09CWZ4V67sPZ_TDcN8xMOMVLLclNlCQ",
     }
    `);
  });

  it('throws SIGNATURE_INVALID for another owner key, another federation, another token or a flipped bit', () => {
    const use = signInviteUse(TOKEN, FEDERATION, OWNER);
    const { tokenKey } = signInviteUse(new Uint8Array(16), FEDERATION, OWNER);
    const flipped = `${use.tokenSignature.startsWith('A') ? 'B' : 'A'}${use.tokenSignature.slice(1)}`;
    for (const attempt of [
      () => verifyInviteUse(use, FEDERATION, filled(3)),
      () => verifyInviteUse(use, filled(3) as FederationId, OWNER),
      () => verifyInviteUse({ ...use, tokenKey }, FEDERATION, OWNER),
      () => verifyInviteUse({ ...use, tokenSignature: flipped }, FEDERATION, OWNER),
    ]) {
      expect(attempt).toThrow(expect.objectContaining({ code: 'SIGNATURE_INVALID' }));
    }
  });
});

describe('when a slip is presented', () => {
  const [HERS, HIS] = [parseLookupId(new Uint8Array(32).fill(3)), parseLookupId(new Uint8Array(32).fill(4))];
  const nonceFor = (id: typeof HERS, token = TOKEN) =>
    signInviteUse(token, FEDERATION, OWNER, slipSaltOf(id)).slipNonce;
  beforeAll(cryptoReady);

  it('admits only its own name, and only with its token', () => {
    const digest = slipDigestOf(TOKEN, HERS);
    expect(isSlipFor(digest, HERS, nonceFor(HERS))).toBe(true);
    for (const nonce of [nonceFor(HERS), nonceFor(HIS)]) expect(isSlipFor(digest, HIS, nonce)).toBe(false);
    for (const nonce of [nonceFor(HERS, new Uint8Array(16)), undefined])
      expect(isSlipFor(digest, HERS, nonce)).toBe(false);
  });

  it("gives guardians no test of her name if it comes with another person's backup", () => {
    expect(isSlipFor(slipDigestOf(TOKEN, HERS), HERS, nonceFor(HIS))).toBe(false);
  });

  it('matches the frozen vector, because slips lie in drawers', () => {
    expect(slipDigestOf(TOKEN, HERS)).toBe('A_L3GrglTlcMsgqRterEgdS4_Al-H90MMegLLOJHAIY');
  });
});
