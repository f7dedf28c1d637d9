// @tier ci
import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, type SigningKey } from '@wardkeep/crypto/internal';
import { CLAIM_ID, codeOf } from '../claims/claims.fixture.js';
import { LIMITS } from '../limits.js';
import { signStatement } from '../statements/envelope.js';
import { verifyCard } from './card.js';
import { cosignConfig, mergeConfigSignatures, signersOfConfig } from './config-signatures.js';
import type { ProposedConfig } from './config.js';
import {
  FIRST,
  flipBitOf,
  foundedFederation,
  generationKey,
  memberOf,
  successorMembers,
  reshared,
  restored,
  SECOND,
  successorText,
  type Federation,
  type TestMember,
  type Seats,
  type SuccessorChange,
} from './members.fixture.js';
import { proposeSuccessor } from './propose-config.js';
import { verifyProposedSuccessor, verifySuccessorConfig } from './successor-config.js';

describe.each([FIRST, SECOND])('when a config follows that of epoch $epoch', (before) => {
  const { membership, indexes, seats: old, config } = before;
  const epoch = before.epoch + 1;
  const seats = successorMembers(before, epoch);
  const q = config.size.approvalThreshold;
  const oldKeys = [...old.values()].map(({ key }) => key);
  const newKeys = [...seats.values()].map(({ key }) => key);
  const read =
    (change: SuccessorChange = {}, of: Seats = seats, at = epoch) =>
    () =>
      verifySuccessorConfig(successorText(before, of, at, change), membership);

  it('is agreed with signatures from q old guardians and all new ones', () => {
    const agreed = read()();
    expect(agreed).toMatchObject({ epoch, federationId: membership.federationId });
    expect(agreed.guardians.map(({ index }) => index)).toEqual([...seats.keys()]);
    expect(agreed.statement.body.previous).toBe(config.id);
  });

  it('throws QUORUM_NOT_REACHED for q − 1 old guardians, even with duplicates', async () => {
    const few = oldKeys.slice(0, q - 1);
    expect(await codeOf(read({ keys: [...few, ...newKeys] }))).toBe('QUORUM_NOT_REACHED');
    expect(await codeOf(read({ keys: [...few, ...few, ...newKeys] }))).toBe('QUORUM_NOT_REACHED');
  });

  it('throws SIGNATURE_MISSING when one of its own guardians has not signed', async () => {
    for (const at of [0, newKeys.length - 1]) {
      expect(await codeOf(read({ keys: [...oldKeys, ...newKeys.toSpliced(at, 1)] }))).toBe('SIGNATURE_MISSING');
    }
  });

  it('throws WRONG_SIGNER when its proposer is not an old guardian, or has not signed', async () => {
    const [index] = [...seats.keys()].slice(-1);
    const signer = { role: 'guardian', index, key: seats.get(index!)!.publicKey };
    expect(await codeOf(read({ body: { signer } }))).toBe('WRONG_SIGNER');
    expect(await codeOf(read({ keys: [...oldKeys.slice(1), ...newKeys] }))).toBe('WRONG_SIGNER');
    const other = { role: 'guardian', index: indexes[0], key: old.get(indexes[1]!)!.publicKey };
    expect(await codeOf(read({ body: { signer: other } }))).toBe('WRONG_SIGNER');
  });

  it('throws CONFIG_CHAIN_BROKEN when it follows another config, or its epoch does not rise', async () => {
    expect(await codeOf(read({ body: { previous: CLAIM_ID } }))).toBe('CONFIG_CHAIN_BROKEN');
    expect(await codeOf(read({ body: { previous: null } }))).toBe('CONFIG_CHAIN_BROKEN');
    expect(await codeOf(read({}, seats, before.epoch))).toBe('CONFIG_CHAIN_BROKEN');
  });

  it('throws WRONG_FEDERATION for a config of another federation, or of none', async () => {
    expect(await codeOf(read({ body: { federationId: CLAIM_ID } }))).toBe('WRONG_FEDERATION');
    expect(await codeOf(read({ body: { federationId: null } }))).toBe('WRONG_FEDERATION');
  });

  it('throws WRONG_EPOCH for the card of another epoch', async () => {
    const late = new Map(seats).set(1, memberOf('Ada', undefined, epoch + 1));
    expect(await codeOf(read({}, late))).toBe('WRONG_EPOCH');
  });

  it('throws GUARDIAN_DUPLICATE for one guardian under two indexes', async () => {
    expect(await codeOf(read({}, new Map(seats).set(99, seats.get(1)!)))).toBe('GUARDIAN_DUPLICATE');
  });

  it('throws FEDERATION_SIZE_INVALID for thresholds that a minority reaches', async () => {
    expect(await codeOf(read({ body: { recoverThreshold: 1 } }))).toBe('FEDERATION_SIZE_INVALID');
  });

  it("rejects a flipped bit in a new or an old guardian's signature", async () => {
    const text = successorText(before, seats, epoch);
    const { signatures } = JSON.parse(text);
    const bad = flipBitOf(text, signatures.at(-1).signature);
    expect(await codeOf(() => verifySuccessorConfig(bad, membership))).toBe('SIGNATURE_INVALID');
    const few = flipBitOf(text, signatures[1].signature);
    expect(await codeOf(() => verifySuccessorConfig(few, membership))).toBe('QUORUM_NOT_REACHED');
  });
});

describe('when a guardian proposes the next config', () => {
  const { membership, config } = FIRST;
  const seats = successorMembers(FIRST);
  const proposal = {
    epoch: 2,
    guardians: [...seats].toReversed().map(([index, { card }]) => ({ index, card })),
    recoverThreshold: 4,
    approvalThreshold: 4,
    issuedAt: config.statement.body.issuedAt,
  };
  const keyOf = (index: number) => generationKey(config, index);
  const propose = (index = 3, key = keyOf(index)) =>
    proposeSuccessor(proposal, membership, { index, generation: 1, key });

  it("has only the proposer's signature, keeps the name and policies, and is not yet agreed", async () => {
    const proposed = propose();
    expect(proposed.agreeing).toEqual([3]);
    expect(signersOfConfig(proposed)).toEqual([]);
    expect(proposed.guardians.map(({ index }) => index)).toEqual([...seats.keys()]);
    expect(proposed).toMatchObject({ epoch: 2, name: config.name, policies: config.policies });
    expect(await codeOf(() => verifySuccessorConfig(proposed.statement.text, membership))).toBe('QUORUM_NOT_REACHED');
  });

  it('keeps a trial a trial after its terms have changed', () => {
    const trial = foundedFederation(5, { policies: { ...config.policies, trial: true } });
    const terms = { configId: trial.config.id, name: config.name, policies: config.policies } as never;
    const signer = { index: 3, generation: 1, key: keyOf(3) };
    expect(proposeSuccessor(proposal, trial.membership.with({ terms }), signer).policies.trial).toBe(true);
  });

  it('is agreed once q old guardians and all new ones have signed, in any order', () => {
    const first = propose();
    const keys = [...[...seats.values()].map(({ key }) => key), keyOf(1), keyOf(5)];
    const [odd, even] = [1, 0].map((half) =>
      keys.filter((_, at) => at % 2 === half).reduce<ProposedConfig>((config, key) => cosignConfig(config, key), first),
    );
    const merged = mergeConfigSignatures(odd!, even!);
    expect(merged.statement.text).toBe(mergeConfigSignatures(even!, odd!).statement.text);
    expect(verifyProposedSuccessor(merged.statement.text, membership).agreeing).toEqual([1, 3, 5]);
    expect(verifySuccessorConfig(merged.statement.text, membership).id).toBe(first.id);
  });

  it('throws WRONG_SIGNER for a proposer or cosigner that is not a guardian', async () => {
    const [newcomer] = [...seats.values()].slice(-1);
    expect(await codeOf(() => propose(3, newcomer!.key))).toBe('WRONG_SIGNER');
    expect(await codeOf(() => cosignConfig(propose(), memberOf('Mallory').key))).toBe('WRONG_SIGNER');
  });

  it('throws STATEMENT_TOO_LARGE when the signatures of all would not fit', async () => {
    const contact = '語'.repeat(200);
    const many = Array.from({ length: 50 }, (_, at) => ({
      index: at + 1,
      card: memberOf(`M${String(at)}`, contact, 2).card,
    }));
    const large = { ...proposal, guardians: many, recoverThreshold: 30, approvalThreshold: 30 };
    const signer = { index: 3, generation: 1, key: keyOf(3) };
    expect(await codeOf(() => proposeSuccessor(large, membership, signer))).toBe('STATEMENT_TOO_LARGE');
  });
});

describe('when a successor config reuses a key', () => {
  const fresh = memberOf('Fresh', undefined, 3);
  /** A member whose card has the given keys. */
  const memberWith = (epoch: number, key: SigningKey, sealingKey = fresh.card.body.sealingKey): TestMember => {
    const publicKey = encodeBase64url(key.publicKey);
    const body = { ...fresh.card.body, epoch, signer: { role: 'node', key: publicKey }, sealingKey };
    return { ...fresh, key, publicKey, card: verifyCard(signStatement(body as never, key).text) };
  };
  const read = (before: Federation, index: number, member: TestMember) => {
    const epoch = before.epoch + 1;
    const seats = new Map(successorMembers(before, epoch)).set(index, member);
    return codeOf(() => verifySuccessorConfig(successorText(before, seats, epoch), before.membership));
  };
  const first = FIRST.seats.get(2)!;
  const second = SECOND.seats.get(1)!;

  it('throws CONFIG_INVALID for a signing or sealing key from any earlier epoch', async () => {
    expect(await read(SECOND, 1, memberWith(3, fresh.key))).toBe('none');
    for (const { key, card } of [first, second]) {
      expect(await read(SECOND, 1, memberWith(3, key))).toBe('CONFIG_INVALID');
      expect(await read(SECOND, 1, memberWith(3, fresh.key, card.body.sealingKey))).toBe('CONFIG_INVALID');
    }
  });

  it("throws CONFIG_INVALID for a restored guardian's generation key", async () => {
    const key = generationKey(FIRST.config, 1, 2);
    expect(await read(FIRST, 6, memberWith(2, key))).toBe('none');
    expect(await read(restored(FIRST, 5), 6, memberWith(2, generationKey(FIRST.config, 5, 2)))).toBe('CONFIG_INVALID');
  });
});

describe('when a guardian of the previous config was restored', () => {
  const text = successorText(FIRST, successorMembers(FIRST), 2);

  it("counts only its newest generation's signature, unless superseded keys are allowed", async () => {
    const { membership } = restored(FIRST, 2);
    expect(await codeOf(() => verifySuccessorConfig(text, membership))).toBe('QUORUM_NOT_REACHED');
    expect(await codeOf(() => verifySuccessorConfig(text, membership, { superseded: true }))).toBe('none');
    const keys = [1, 2, 3].map((index) => generationKey(FIRST.config, index, index === 2 ? 2 : 1));
    const own = [...successorMembers(FIRST).values()].map(({ key }) => key);
    const newer = successorText(FIRST, successorMembers(FIRST), 2, { keys: [...keys, ...own] });
    expect(await codeOf(() => verifySuccessorConfig(newer, membership))).toBe('none');
  });
});

describe('when a federation has 50 guardians', () => {
  const names = Array.from({ length: 50 }, (_, at) => `Guardian number ${String(at + 1)}`);
  const large = foundedFederation(
    50,
    {},
    names.map((name) => memberOf(name)),
  );

  it('fits a config with 100 signatures into one statement', () => {
    const seats = successorMembers(large, 2, [], []);
    const keys = [...large.seats.values(), ...seats.values()].map(({ key }) => key);
    const text = successorText(large, seats, 2, { keys });
    expect(JSON.parse(text).signatures).toHaveLength(100);
    expect(text.length).toBeLessThanOrEqual(LIMITS.statementBytes);
    expect(verifySuccessorConfig(text, large.membership).guardians).toHaveLength(50);
    expect(reshared(large, 2, seats).membership.size.approvalThreshold).toBe(34);
  });
});
