import { encodeBase64url } from '@wardkeep/crypto/internal';
import { describe, expect, it } from '@jest/globals';
import type { ProtocolErrorCode } from '../errors.js';
import { assembleCurrentConfig, verifyFreshnessProof } from './freshness-proof.js';
import { EPOCHS, FIRST, flipBitOf, guardianStatement, restored, sealedConfig, SECOND } from './members.fixture.js';

const refusal = (code: ProtocolErrorCode) => expect.objectContaining({ name: 'ProtocolError', code });
const nonce = encodeBase64url(new Uint8Array(32).fill(7));
const otherNonce = encodeBase64url(new Uint8Array(32).fill(8));
const other = sealedConfig(5, { name: 'Harbour' });

describe.each(EPOCHS)('freshness proofs in epoch $epoch', (federation) => {
  const { config, membership, indexes } = federation;
  const q = config.size.approvalThreshold;
  const answer = (index: number, fields: object = {}, common: object = {}) =>
    guardianStatement(config, index, 'currency', { nonce, configId: config.id, ...fields }, common);
  const checked = (index: number) => verifyFreshnessProof(answer(index), membership, nonce, index);
  const check =
    (text: string, index = 1) =>
    () =>
      verifyFreshnessProof(text, membership, nonce, index);
  const assemble = (of: readonly number[], wanted = nonce, about = config) =>
    assembleCurrentConfig(of.map(checked), about, wanted);

  it('confirm the current config with proofs from q guardians', () => {
    expect(assemble(indexes.slice(-q).toReversed()).guardians).toEqual(indexes.slice(-q));
  });

  it('throws QUORUM_NOT_REACHED for q - 1, and counts a guardian that answers twice once', () => {
    const fewer = indexes.slice(1 - q);
    expect(() => assemble(fewer)).toThrow(refusal('QUORUM_NOT_REACHED'));
    expect(() => assemble([...fewer, ...fewer])).toThrow(refusal('QUORUM_NOT_REACHED'));
  });

  it('throws WRONG_NONCE for a replayed answer', () => {
    expect(check(answer(1, { nonce: otherNonce }))).toThrow(refusal('WRONG_NONCE'));
    expect(() => assemble(indexes, otherNonce)).toThrow(refusal('WRONG_NONCE'));
  });

  it('throws WRONG_EPOCH when the guardian is in a later epoch', () => {
    expect(check(answer(1, {}, { epoch: 9 }))).toThrow(refusal('WRONG_EPOCH'));
  });

  it('throws WRONG_FEDERATION for an answer in another federation', () => {
    const { federationId } = other;
    expect(check(answer(1, {}, { federationId }))).toThrow(refusal('WRONG_FEDERATION'));
  });

  it('throws WRONG_CONFIG for an answer about another config', () => {
    expect(check(answer(1, { configId: other.id }))).toThrow(refusal('WRONG_CONFIG'));
    expect(() => assemble(indexes, nonce, other)).toThrow(refusal('WRONG_CONFIG'));
  });

  it('throws WRONG_SIGNER when another guardian than the one asked answers', () => {
    expect(check(answer(3))).toThrow(refusal('WRONG_SIGNER'));
  });

  it('throws SIGNATURE_INVALID when one bit is flipped', () => {
    expect(check(flipBitOf(answer(1), nonce))).toThrow(refusal('SIGNATURE_INVALID'));
  });

  it('throws GENERATION_SUPERSEDED for a proof from a superseded generation', () => {
    const { membership: later } = restored(federation, 1);
    expect(() => verifyFreshnessProof(answer(1), later, nonce, 1)).toThrow(refusal('GENERATION_SUPERSEDED'));
    expect(verifyFreshnessProof(answer(1, {}, { generation: 2 }), later, nonce, 1).by.generation).toBe(2);
  });
});

describe('when a guardian and a client are in different epochs', () => {
  const text = guardianStatement(FIRST.config, 1, 'currency', { nonce, configId: FIRST.config.id });

  it("throws EPOCH_OVER for an old-epoch proof, and rejects it in the new config's quorum", () => {
    expect(() => verifyFreshnessProof(text, SECOND.membership, nonce, 1)).toThrow(refusal('EPOCH_OVER'));
    const old = verifyFreshnessProof(text, FIRST.membership, nonce, 1);
    expect(() => assembleCurrentConfig([old], SECOND.config, nonce)).toThrow(refusal('WRONG_CONFIG'));
  });

  it('throws WRONG_EPOCH for a proof from an epoch that the verifier does not know yet', () => {
    const newer = guardianStatement(SECOND.config, 1, 'currency', { nonce, configId: SECOND.config.id });
    expect(() => verifyFreshnessProof(newer, FIRST.membership, nonce, 1)).toThrow(refusal('WRONG_EPOCH'));
  });
});
