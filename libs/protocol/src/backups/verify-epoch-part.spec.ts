import { describe, expect, it } from '@jest/globals';
import { canonicalize } from '@wardkeep/crypto/internal';
import { CLAIM_ID, codeOf } from '../claims/claims.fixture.js';
import { successorMembers, reshared, type Federation } from '../membership/members.fixture.js';
import { LIMITS } from '../limits.js';
import { backupOf, federationOf, flipped, OWNER, reshareOf, signAgain, seededRng } from './enrolment.fixture.js';
import { sealBackup } from './seal-backup.js';
import {
  certifyPartText,
  encodeCertifiedPart,
  epochPartBytes,
  partTextOf,
  verifyEpochPart,
  type CertifiedEpochPart,
  type EpochPartFields,
} from './verify-epoch-part.js';
import { verifyManifest } from './verify-manifest.js';

const first = federationOf(5);
const sealed = await sealBackup(backupOf(first), seededRng('a'));
const { federationId } = first.membership;
const manifest = verifyManifest(sealed.manifest.text, { federationId });
const { federation: second, certified } = reshareOf(first, sealed.epochPart.body, 5);

const check = (text: string, { membership }: Federation = second) =>
  codeOf(() => verifyEpochPart(text, manifest, membership));
const altered = (change: Partial<CertifiedEpochPart>) => encodeCertifiedPart({ ...certified, ...change });

describe('when an epoch part is signed by its owner', () => {
  const { text } = sealed.epochPart;

  it('verifies in its own epoch and in later ones', () => {
    for (const { membership } of [first, second]) {
      const part = verifyEpochPart(text, manifest, membership);
      expect(part).toMatchObject({ id: sealed.epochPart.id, text, configId: first.config.id, epoch: 1 });
      expect([...part.paths.get('recovery')!.shardDigests.keys()]).toEqual([1, 2, 3, 4, 5]);
    }
  });

  it('throws WRONG_EPOCH if epoch and config disagree, and WRONG_CONFIG for an unknown config', async () => {
    expect(await check(signAgain(sealed.epochPart, OWNER, { epoch: 2 }))).toBe('WRONG_EPOCH');
    expect(await check(signAgain(sealed.epochPart, OWNER, { configId: CLAIM_ID }))).toBe('WRONG_CONFIG');
    expect(await check(signAgain(sealed.epochPart, OWNER, { configId: second.config.id }))).toBe('WRONG_EPOCH');
  });

  it('throws COMMITMENT_MISMATCH when it is signed again for a config with another t', async () => {
    const moved = signAgain(sealed.epochPart, OWNER, { epoch: 2, configId: second.config.id });
    expect(await check(moved)).toBe('MANIFEST_INVALID');
    const paths = { recovery: { ...certified.part.paths.recovery!, ...shortened(certified.part) } };
    expect(await check(signAgain(sealed.epochPart, OWNER, { epoch: 2, configId: second.config.id, paths }))).toBe(
      'COMMITMENT_MISMATCH',
    );
  });
});

const shortened = ({ paths }: EpochPartFields) => ({ oprfCommitments: paths.recovery!.oprfCommitments.slice(0, 3) });

describe('when an epoch part was made in a reshare', () => {
  const text = encodeCertifiedPart(certified);

  it("verifies by Merkle inclusion in the commit certificate, without an owner's signature", () => {
    const part = verifyEpochPart(text, manifest, second.membership);
    expect(part).toMatchObject({ text, configId: second.config.id, epoch: 2 });
    expect(part.id).not.toBe(sealed.epochPart.id);
    expect([...part.paths.get('recovery')!.shardDigests.keys()]).toEqual(second.indexes);
    expect(part.paths.get('recovery')!.oprf).toHaveLength(second.config.size.recoverThreshold);
  });

  it('rejects non-canonical text, unknown fields and oversized input, so that its id is unique', async () => {
    expect(await check(text.replace('{"leaf"', '{ "leaf"'))).toBe('STATEMENT_NOT_CANONICAL');
    expect(await check(encodeCertifiedPart({ ...certified, extra: 1 } as never))).toBe('STATEMENT_MALFORMED');
    expect(await check(altered({ part: { ...certified.part, extra: 1 } as never }))).toBe('STATEMENT_MALFORMED');
    expect(await check(altered({ way: ['A'.repeat(LIMITS.statementBytes)] }))).toBe('STATEMENT_TOO_LARGE');
  });

  it('encodes the same from canonical text, and partTextOf recovers that text', () => {
    const partText = canonicalize(certified.part);
    expect(certifyPartText(partText, certified)).toBe(text);
    expect([text, partText].map(partTextOf)).toEqual([partText, partText]);
    expect(epochPartBytes(partText)).toEqual(epochPartBytes(certified.part));
  });

  it('throws CERTIFICATE_INVALID for a wrong leaf, leaf index, tree size or inclusion proof', async () => {
    const [one, ...rest] = certified.way as [string, ...string[]];
    const path = certified.part.paths.recovery!;
    const [digest, ...digests] = path.shardDigests as [(typeof path.shardDigests)[0], ...typeof path.shardDigests];
    const shardDigests = [{ ...digest, digest: CLAIM_ID }, ...digests];
    const wrong: Partial<CertifiedEpochPart>[] = [
      { part: { ...certified.part, paths: { recovery: { ...path, shardDigests } } } },
      { leaf: certified.leaf + 1 },
      { leaf: certified.leaves },
      { leaves: certified.leaves * 2 },
      { way: rest },
      { way: [...certified.way, one] },
      { way: [flipped(one, one), ...rest] },
    ];
    for (const change of wrong) expect(await check(altered(change))).toBe('CERTIFICATE_INVALID');
  });

  it('throws CERTIFICATE_INVALID when the certificate is for another root', async () => {
    const other = reshared(first, 2, successorMembers(first), CLAIM_ID);
    expect(other.config.id).toBe(second.config.id);
    expect(await check(text, other)).toBe('CERTIFICATE_INVALID');
  });

  it("throws CERTIFICATE_INVALID for another epoch's config, and WRONG_EPOCH for an unknown epoch", async () => {
    expect(await check(altered({ part: { ...certified.part, configId: first.config.id } }))).toBe(
      'CERTIFICATE_INVALID',
    );
    expect(await check(text, first)).toBe('WRONG_EPOCH');
    expect(await check(text, reshared(second))).toBe('none');
  });

  it('throws WRONG_SUBJECT for another manifest', async () => {
    const other = verifyManifest(signAgain(sealed.manifest, OWNER, { issuedAt: 1 }), { federationId });
    expect(await codeOf(() => verifyEpochPart(text, other, second.membership))).toBe('WRONG_SUBJECT');
  });
});

describe('when a certified epoch part does not match the manifest', () => {
  const path = certified.part.paths.recovery!;
  const checkCertified = (change: Partial<typeof path>, fields: object = {}) => {
    const part = { ...certified.part, paths: { recovery: { ...path, ...change } }, ...fields };
    const lying = reshareOf(first, sealed.epochPart.body, 1, part);
    return check(encodeCertifiedPart(lying.certified), lying.federation);
  };
  it('throws COMMITMENT_MISMATCH for another constant term or another length', async () => {
    expect(await checkCertified({})).toBe('none');
    expect(await checkCertified({ oprfCommitments: path.oprfCommitments.toReversed() })).toBe('COMMITMENT_MISMATCH');
    expect(await checkCertified({ releaseCommitments: path.releaseCommitments.slice(0, -1) })).toBe(
      'COMMITMENT_MISMATCH',
    );
  });

  it('throws MANIFEST_INVALID for a missing shard digest, and for different paths', async () => {
    expect(await checkCertified({ shardDigests: path.shardDigests.slice(1) })).toBe('MANIFEST_INVALID');
    expect(await checkCertified({}, { paths: { inheritance: path } })).toBe('MANIFEST_INVALID');
  });
});
