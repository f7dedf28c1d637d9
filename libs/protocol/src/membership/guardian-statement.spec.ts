import { describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { codeOf } from '../claims/claims.fixture.js';
import {
  EPOCHS,
  FIRST,
  flipBitOf,
  foundedFederation,
  generationKey,
  guardianStatement,
  reshared,
  restored,
  SECOND,
} from './members.fixture.js';
import { signStatement } from '../statements/envelope.js';
import {
  acceptedStatement,
  requireEpochStarted,
  verifyGuardianStatement,
  type ExpectedSigner,
} from './guardian-statement.js';

const filled = (fill: number): string => encodeBase64url(new Uint8Array(32).fill(fill));

describe('when a statement is from an aborted epoch', () => {
  it('throws EPOCH_OVER, since that epoch will never begin', async () => {
    const { config, membership } = reshared(FIRST, 3);
    const fields = { nonce: filled(6), configId: config.id };
    const common: object = { epoch: 2 };
    const text = guardianStatement(config, 1, 'currency', fields, common);
    expect(await codeOf(() => verifyGuardianStatement(text, 'currency', membership))).toBe('EPOCH_OVER');
  });
});

describe.each(EPOCHS)('when a guardian’s statement of epoch $epoch is verified', (federation) => {
  const { config, membership, epoch } = federation;
  const text = (index: number, common: object = {}, fields: object = {}) =>
    guardianStatement(config, index, 'currency', { nonce: filled(6), configId: config.id, ...fields }, common);
  const codeFor = (altered: string, expected: ExpectedSigner = {}, among = membership) =>
    codeOf(() => verifyGuardianStatement(altered, 'currency', among, expected));

  it("returns the signer's index, config, epoch and generation", () => {
    const by = { configId: config.id, epoch, index: 3, generation: 1 };
    expect(verifyGuardianStatement(text(3), 'currency', membership).by).toEqual(by);
    expect(verifyGuardianStatement(text(3), 'currency', SECOND.membership).by).toEqual(by);
    const later = restored(federation, 3).membership;
    const newer = verifyGuardianStatement(text(3, { generation: 2 }), 'currency', later);
    expect(newer.by).toEqual({ ...by, generation: 2 });
  });

  it.each<[string, string, ExpectedSigner, string]>([
    ['another guardian than expected', text(1), { index: 3 }, 'WRONG_SIGNER'],
    ['a key under another guardian’s index', text(1).replace('"index":1', '"index":3'), {}, 'WRONG_SIGNER'],
    ['an index that is not in the config', text(99), {}, 'GUARDIAN_UNKNOWN'],
    ['another federation', text(1, { federationId: filled(1) }), {}, 'WRONG_FEDERATION'],
    ['an epoch that has not begun', text(1, { epoch: 9 }), {}, 'WRONG_EPOCH'],
    ['another config than that of its epoch', text(1, {}, { configId: filled(2) }), {}, 'WRONG_CONFIG'],
    ['another config than expected', text(1), { configId: filled(2) }, 'EPOCH_OVER'],
    ['a generation that was not acknowledged', text(1, { generation: 2 }), {}, 'GENERATION_UNKNOWN'],
    ['one flipped bit', flipBitOf(text(1), filled(6)), {}, 'SIGNATURE_INVALID'],
    ['another type', guardianStatement(config, 1, 'winding-down', { configId: config.id }), {}, 'WRONG_TYPE'],
  ])('rejects %s', async (_, altered, expected, code) => {
    expect(await codeFor(altered, expected)).toBe(code);
  });

  it('throws GENERATION_SUPERSEDED for a superseded generation, unless the caller allows it', async () => {
    const later = restored(restored(federation, 1), 1, 4).membership;
    for (const generation of [1, 2]) {
      expect(await codeFor(text(1, { generation }), {}, later)).toBe('GENERATION_SUPERSEDED');
      expect(await codeFor(text(1, { generation }), { superseded: true }, later)).toBe('none');
    }
    expect(await codeFor(text(1, { generation: 3 }), { superseded: true }, later)).toBe('GENERATION_UNKNOWN');
    expect(await codeFor(text(1, { generation: 4 }), {}, later)).toBe('none');
  });

  it("throws WRONG_SIGNER for a statement signed with another generation's key", async () => {
    const later = restored(federation, 1).membership;
    const { body } = verifyGuardianStatement(text(1), 'currency', membership);
    const lying = signStatement({ ...body, generation: 2 }, generationKey(config, 1));
    expect(await codeFor(lying.text, { superseded: true }, later)).toBe('WRONG_SIGNER');
  });

  it('reloads a stored statement, and checks its recorded signer and its type', async () => {
    const accepted = verifyGuardianStatement(text(3), 'currency', membership);
    const stored = acceptedStatement(accepted.text, 'currency', accepted.by);
    expect([stored.id, stored.by]).toEqual([accepted.id, accepted.by]);
    for (const change of [{ index: 1 }, { generation: 2 }]) {
      const by = { ...accepted.by, ...change } as typeof accepted.by;
      expect(await codeOf(() => acceptedStatement(accepted.text, 'currency', by))).toBe('WRONG_SIGNER');
    }
    expect(await codeOf(() => acceptedStatement(accepted.text, 'vote', accepted.by))).toBe('WRONG_TYPE');
  });
});

describe("when a statement is signed with an earlier epoch's key", () => {
  it('throws WRONG_SIGNER', async () => {
    const { body } = verifyGuardianStatement(
      guardianStatement(FIRST.config, 1, 'winding-down', { configId: FIRST.config.id }),
      'winding-down',
      FIRST.membership,
    );
    const moved = { ...body, epoch: 2, configId: SECOND.config.id };
    const { text } = signStatement(moved, generationKey(FIRST.config, 1));
    const code = await codeOf(() => verifyGuardianStatement(text, 'winding-down', SECOND.membership));
    expect(code).toBe('WRONG_SIGNER');
  });
});

describe('when a statement is from an agreed config that is not yet current', () => {
  const { config } = SECOND;
  const text = (common: object = {}) => guardianStatement(config, 1, 'winding-down', { configId: config.id }, common);
  const codeFor = (altered: string, expected: ExpectedSigner) =>
    codeOf(() => verifyGuardianStatement(altered, 'winding-down', FIRST.membership, expected));

  it('is accepted only if the caller passes that config', async () => {
    expect(await codeFor(text(), {})).toBe('WRONG_EPOCH');
    const { by } = verifyGuardianStatement(text(), 'winding-down', FIRST.membership, { agreed: config });
    expect(by).toEqual({ configId: config.id, epoch: 2, index: 1, generation: 1 });
  });

  it('gets the usual epoch and generation checks, and the current config stays accepted', async () => {
    const before = FIRST.config;
    const current = guardianStatement(before, 1, 'winding-down', { configId: before.id });
    expect(await codeFor(current, { agreed: config })).toBe('none');
    expect(await codeFor(text({ epoch: 3 }), { agreed: config })).toBe('WRONG_EPOCH');
    expect(await codeFor(text({ generation: 2 }), { agreed: config })).toBe('GENERATION_UNKNOWN');
    expect(await codeFor(text(), { agreed: config, configId: before.id })).toBe('EPOCH_OVER');
  });
});

describe('requireEpochStarted', () => {
  it('accepts epochs up to the current one, and throws WRONG_EPOCH for later ones', async () => {
    const check = (epoch: number, among = SECOND.membership) =>
      codeOf(() => requireEpochStarted({ epoch, type: 'veto' }, among));
    expect([await check(1), await check(2), await check(3)]).toEqual(['none', 'none', 'WRONG_EPOCH']);
    expect(await check(2, foundedFederation().membership)).toBe('WRONG_EPOCH');
  });
});
