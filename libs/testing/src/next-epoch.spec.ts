import { describe, expect, it } from '@jest/globals';
import {
  decodeBase64url,
  encodeBase64url,
  SecretBytes,
  utf8,
  verifyPart,
  combineShards,
  sha256,
} from '@wardkeep/crypto/internal';
import {
  membershipOf,
  normalizeMemorable,
  parseLookupId,
  toMembershipRecord,
  sealBackup,
  verifyCommitCertificate,
  verifyEpochPart,
  verifyGuardianStatement,
  verifyMembership,
  verifySuccessorConfig,
} from '@wardkeep/protocol/internal';
import {
  agreeConfig,
  buildFederation,
  claimGeneration,
  guardianAt,
  movedFederation,
  nextEpoch,
  nextGeneration,
  openParcels,
  originOf,
  reshare,
  seededRng,
  signAsGuardian,
  withTerms,
  type HeldBackup,
  type TestFederation,
} from './index.js';

const federation = buildFederation({ guardians: 5 });
const indexesOf = ({ config }: TestFederation) => config.guardians.map(({ index }) => index);

async function enrolWith(target: TestFederation, seed: string): Promise<HeldBackup> {
  const rng = seededRng(seed);
  const ownerKey = guardianAt(buildFederation({ seed }), 1).signing;
  const sealed = await sealBackup(
    {
      membership: target.membership,
      ownerKey,
      origin: originOf(ownerKey),
      backupVersion: 1,
      lookupId: parseLookupId(rng.bytes(32)),
      paths: { recovery: { unlock: 'memorable', memorable: normalizeMemorable('third oven') } },
      secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(seed)) }],
      policy: { number: 1, paths: {} },
      issuedAt: target.now,
    },
    rng,
  );
  return openParcels(target, sealed);
}

/** Everything that a node checks of what it holds. */
async function requireHeld({ membership }: TestFederation, { manifest, epochPart, parcels }: HeldBackup) {
  const { epoch, paths } = verifyEpochPart(epochPart, manifest, membership);
  const commitments = paths.get('recovery')!;
  const { size, guardians } = membership.current;
  expect([epoch, [...parcels.keys()]]).toEqual([membership.current.epoch, guardians.map(({ index }) => index)]);
  for (const [index, parcel] of parcels) {
    const { shard, oprfPart, releasePart, blindingPart } = parcel.paths.get('recovery')!;
    expect(verifyPart(oprfPart, index, commitments.oprf)).toBe(true);
    expect(verifyPart(releasePart, index, commitments.release, blindingPart)).toBe(true);
    expect(encodeBase64url(sha256(shard.reveal()))).toBe(commitments.shardDigests.get(index));
  }
  const shards = [...parcels.values()].slice(-size.recoverThreshold);
  const combined = await combineShards(shards.map((parcel) => parcel.paths.get('recovery')!.shard.reveal()));
  expect(encodeBase64url(sha256(combined))).toBe(manifest.body.encryptedKeyDigests.recovery);
}

describe('when a test advances a federation to its next epoch', () => {
  it('builds a verifiable chain with new members and thresholds, deterministic for a seed', () => {
    const moved = movedFederation(federation);
    expect([indexesOf(moved), moved.config.epoch, moved.config.size.recoverThreshold]).toEqual([
      [1, 3, 4, 5, 6, 7],
      2,
      4,
    ]);
    const read = verifyMembership(toMembershipRecord(moved.membership), federation.config.federationId);
    expect(read.current.id).toBe(moved.config.id);
    expect(read.chain[0]?.config.id).toBe(federation.config.id);
    expect(movedFederation(buildFederation({ guardians: 5 })).config.id).toBe(moved.config.id);
    expect(nextEpoch(federation, { seed: 'other' }).config.id).not.toBe(nextEpoch(federation).config.id);
  });

  it('advances to later epochs, and can skip epoch numbers', () => {
    const third = nextEpoch(movedFederation(federation), { epoch: 5, joining: 1, leaving: [7] });
    const read = verifyMembership(toMembershipRecord(third.membership));
    expect(read.chain.map(({ config }) => config.epoch)).toEqual([1, 2, 5]);
    expect(indexesOf(third)).toEqual([1, 3, 4, 5, 6, 8]);
  });

  it("signs as a guardian of either epoch, with that epoch's key", () => {
    const moved = movedFederation(federation);
    const { membership } = moved;
    const sign = (by: TestFederation) =>
      signAsGuardian(by, 1, 'currency', { nonce: 'A'.repeat(43), configId: by.config.id }).text;
    expect(verifyGuardianStatement(sign(moved), 'currency', membership).by.epoch).toBe(2);
    expect(verifyGuardianStatement(sign(federation), 'currency', membership).by.epoch).toBe(1);
    const mixed = { ...federation, config: moved.config };
    expect(() => verifyGuardianStatement(sign(mixed), 'currency', membership)).toThrowCode('WRONG_SIGNER');
  });

  it('signs the config with the minimum: q old guardians and all new ones', () => {
    const { config } = agreeConfig(federation, { leaving: [2], joining: 2 });
    const without = (key: string): string => {
      const { body, signatures } = JSON.parse(config.statement.text) as { body: object; signatures: { key: string }[] };
      return JSON.stringify({ body, signatures: signatures.filter((signature) => signature.key !== key) });
    };
    const old = federation.config.guardians[1]!.signingKey;
    const joiner = config.guardians.find(({ index }) => index === 7)!.signingKey;
    const { membership } = federation;
    expect(() => verifySuccessorConfig(without(old), membership)).toThrowCode('QUORUM_NOT_REACHED');
    expect(() => verifySuccessorConfig(without(joiner), membership)).toThrowCode('SIGNATURE_MISSING');
  });

  it('builds a commit certificate with exactly q votes', () => {
    const { certificate, config } = movedFederation(federation).membership.chain[1]!;
    const { membership } = federation;
    expect(certificate!.proof).toHaveLength(3);
    const fewer = certificate!.proof.slice(1);
    expect(() => verifyCommitCertificate(fewer, membership, config)).toThrowCode('QUORUM_NOT_REACHED');
  });
});

describe('when a test reshares backups into the next epoch', () => {
  it('gives every new guardian shares that match the certified epoch part and the same key', async () => {
    const before = [
      await enrolWith(federation, 'one'),
      await enrolWith(federation, 'two'),
      await enrolWith(federation, 'three'),
    ];
    const { federation: moved, backups } = await reshare(federation, before, { leaving: [2], joining: 2 });
    expect(backups.map(({ manifest }) => manifest.id)).toEqual(before.map(({ manifest }) => manifest.id));
    for (const backup of before) await requireHeld(federation, backup);
    for (const backup of backups) await requireHeld(moved, backup);
    const third = await reshare(moved, backups, { leaving: [1, 3], recoverThreshold: 3 });
    for (const backup of third.backups) await requireHeld(third.federation, backup);
  });

  it("makes epoch parts that verify only against that reshare's certificate", async () => {
    const held = await enrolWith(federation, 'one');
    const { federation: moved, backups } = await reshare(federation, [held]);
    const [{ manifest, epochPart }] = backups as [HeldBackup];
    const other = verifyMembership(toMembershipRecord(nextEpoch(federation).membership));
    expect(other.current.id).toBe(moved.config.id);
    expect(() => verifyEpochPart(epochPart, manifest, other)).toThrowCode('CERTIFICATE_INVALID');
    expect(() => verifyEpochPart(epochPart, manifest, membershipOf(federation.config))).toThrowCode('WRONG_EPOCH');
  });
});

describe('when a test restores a guardian as a later generation', () => {
  const restored = nextGeneration(federation, 4);

  it('signs with the new key, and the old one no longer counts', () => {
    const { membership } = restored;
    const sign = (by: TestFederation) =>
      signAsGuardian(by, 4, 'currency', { nonce: 'A'.repeat(43), configId: by.config.id }).text;
    expect(verifyGuardianStatement(sign(restored), 'currency', membership).by.generation).toBe(2);
    expect(() => verifyGuardianStatement(sign(federation), 'currency', membership)).toThrowCode(
      'GENERATION_SUPERSEDED',
    );
    expect(() => verifyGuardianStatement(sign(restored), 'currency', federation.membership)).toThrowCode(
      'GENERATION_UNKNOWN',
    );
    expect(verifyMembership(toMembershipRecord(membership)).generationOf(1, 4)).toBe(2);
  });

  it('collects acknowledgements from exactly the given guardians, even if they are too few', () => {
    const { acknowledgements } = claimGeneration(federation, 4, { acknowledgedBy: [1, 2] });
    expect(acknowledgements.map(({ body }) => body.signer.index)).toEqual([1, 2]);
    expect(() => nextGeneration(federation, 4, { acknowledgedBy: [1, 2] })).toThrowCode('QUORUM_NOT_REACHED');
  });

  it('takes part in the next epoch with its new key', () => {
    const moved = nextEpoch(nextGeneration(federation, 1));
    const read = verifyMembership(toMembershipRecord(moved.membership));
    expect([read.current.epoch, read.instances.length, read.generationOf(2, 1)]).toEqual([2, 1, 1]);
  });
});

describe('when guardians change the terms', () => {
  it('gives a verifiable membership with the name and policies of the highest number', () => {
    const first = withTerms(federation, { name: 'Harbour mint' });
    const second = withTerms(first, { number: 2, policies: { payloadBytes: 4096 } });
    const { name, policies } = verifyMembership(toMembershipRecord(second.membership));
    expect([name, policies.payloadBytes, decodeBase64url(second.config.id).length]).toEqual(['Harbour mint', 4096, 32]);
  });
});
