import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import {
  membershipRecord,
  toMembershipRecord,
  verifyEpochPart,
  verifyManifest,
  verifyMembership,
  type FederationId,
  type Membership,
  type MembershipRecord,
} from '@wardkeep/protocol/internal';

interface Vector {
  readonly federationId: FederationId;
  readonly record: MembershipRecord;
  readonly configIds: readonly string[];
  readonly manifest: string;
  /** As the owner signed it in epoch 1. */
  readonly epochPart: string;
  /** As the guardians made it for epoch 2. */
  readonly certifiedPart: string;
  readonly certifiedPartId: string;
}

const vector = JSON.parse(readFileSync(join(import.meta.dirname, 'wardkeep/membership.json'), 'utf8')) as Vector;

describe('when the frozen membership of two epochs is read', () => {
  let membership: Membership;
  beforeAll(async () => {
    await cryptoReady();
    membership = verifyMembership(membershipRecord.parse(vector.record), vector.federationId);
  });

  it('has the same configs, terms and generations', () => {
    expect(membership.chain.map(({ config }) => config.id)).toEqual(vector.configIds);
    expect([membership.name, membership.current.name, membership.size.toString()]).toEqual([
      'Harbour',
      'Lighthouse',
      '4-of-6',
    ]);
    expect([membership.generationOf(1, 4), membership.generationOf(2, 4), membership.generationOf(2, 6)]).toEqual([
      2, 1, 2,
    ]);
    expect(membership.members.map(({ guardian, role }) => `${String(guardian.index)} ${role}`)).toEqual([
      '1 staying',
      '2 leaving',
      ...[3, 4, 5, 6, 7].map((index) => `${String(index)} staying`),
    ]);
  });

  it('encodes to the same record', () => {
    expect(toMembershipRecord(membership)).toEqual(vector.record);
  });

  it('verifies the epoch parts of both epochs', () => {
    const manifest = verifyManifest(vector.manifest, { federationId: vector.federationId });
    const [signed, certified] = [vector.epochPart, vector.certifiedPart].map((text) =>
      verifyEpochPart(text, manifest, membership),
    );
    expect([signed!.epoch, signed!.configId]).toEqual([1, vector.configIds[0]]);
    expect([certified!.epoch, certified!.configId, certified!.id]).toEqual([
      2,
      vector.configIds[1],
      vector.certifiedPartId,
    ]);
  });
});
