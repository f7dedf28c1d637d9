import { describe, expect, it } from '@jest/globals';
import { CLAIM_ID, codeOf, keyOf, NOW, OTHER_CLAIM_ID, textOf } from '../claims/claims.fixture.js';
import { EPOCHS, FIRST, foundedFederation, SECOND } from '../membership/members.fixture.js';
import { attempt } from './attempts.fixture.js';
import { buildAttemptRequest, isSameAttempt, verifyAttemptRequest } from './attempt.js';

describe.each(EPOCHS)('when a claimant asks for an attempt in epoch $epoch', ({ config, membership }) => {
  const session = keyOf('session');
  const wanted = attempt(1, 'alpha', { configId: config.id });
  const request = buildAttemptRequest(wanted, config, session, NOW);
  const expected = { membership, claimId: CLAIM_ID, sessionKey: textOf('session') };

  it('verifies against the claim’s session key', () => {
    expect(isSameAttempt(verifyAttemptRequest(request.text, expected).body, wanted)).toBe(true);
    expect(verifyAttemptRequest(request, expected).id).toBe(request.id);
  });

  it('rejects another claim, another key, another federation, another config', async () => {
    const check = (change: object, text = request.text) =>
      codeOf(() => verifyAttemptRequest(text, { ...expected, ...change }));
    expect(await check({ claimId: OTHER_CLAIM_ID })).toBe('WRONG_SUBJECT');
    expect(await check({ sessionKey: textOf('thief') })).toBe('WRONG_SIGNER');
    expect(await check({ membership: foundedFederation(4).membership })).toBe('WRONG_CONFIG');
    const otherConfig = buildAttemptRequest(attempt(1, 'alpha', { configId: CLAIM_ID }), config, session, NOW);
    expect(await check({}, otherConfig.text)).toBe('WRONG_CONFIG');
    const elsewhere = { ...config, federationId: foundedFederation(4).config.federationId };
    expect(await check({}, buildAttemptRequest(wanted, elsewhere, session, NOW).text)).toBe('WRONG_FEDERATION');
  });
});

describe("when a claimant uses the previous epoch's config", () => {
  it('throws EPOCH_OVER for its attempt request', async () => {
    const request = buildAttemptRequest(attempt(1), FIRST.config, keyOf('session'), NOW);
    const expected = { membership: SECOND.membership, claimId: CLAIM_ID, sessionKey: textOf('session') };
    expect(await codeOf(() => verifyAttemptRequest(request, expected))).toBe('EPOCH_OVER');
  });
});
