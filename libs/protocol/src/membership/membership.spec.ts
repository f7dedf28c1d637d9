import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { CLAIM_ID, codeOf } from '../claims/claims.fixture.js';
import { verifySuccessorConfig } from './successor-config.js';
import {
  FIRST,
  generationKey,
  memberOf,
  successorMembers,
  reshared,
  restored,
  SECOND,
  successorText,
} from './members.fixture.js';
import { parseGuardianIndex } from './federation-size.js';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { hasGuardian, Membership, type SignedBy } from './membership.js';

const THIRD = reshared(SECOND);
const { membership } = THIRD;
const signedBy = ({ config }: typeof FIRST, index: number, generation = 1): SignedBy => {
  return { configId: config.id, epoch: config.epoch, index: parseGuardianIndex(index), generation };
};

describe('when a membership has several configs', () => {
  it('finds configs by id and by epoch, and knows the current one', async () => {
    expect(membership.current.id).toBe(THIRD.config.id);
    expect([1, 2, 3, 4].map((epoch) => membership.findEpoch(epoch)?.id ?? null)).toEqual([
      FIRST.config.id,
      SECOND.config.id,
      THIRD.config.id,
      null,
    ]);
    expect(membership.getConfig(FIRST.config.id)).toEqual({ config: FIRST.config, certificate: null });
    expect(membership.getConfig(SECOND.config.id).certificate?.successorId).toBe(SECOND.config.id);
    expect(await codeOf(() => membership.getConfig(CLAIM_ID))).toBe('WRONG_CONFIG');
  });

  it('throws EPOCH_OVER for a past config, and WRONG_CONFIG for an unknown one', async () => {
    const require = (configId: string) => codeOf(() => membership.requireCurrent(configId));
    expect(await require(THIRD.config.id)).toBe('none');
    expect(await require(FIRST.config.id)).toBe('EPOCH_OVER');
    expect(await require(CLAIM_ID)).toBe('WRONG_CONFIG');
  });

  it('has sizes, name and policies of the config in force', () => {
    expect(SECOND.membership.size.toString()).toBe('4-of-6');
    expect(FIRST.membership.size.toString()).toBe('3-of-5');
    expect(SECOND.membership.signedPolicies).toEqual(SECOND.config.policies);
    expect(SECOND.membership.policies).toEqual({ ...SECOND.config.policies, recoveryDelaySeconds: 7 * 86_400 });
    expect([hasGuardian(FIRST.config, 2), hasGuardian(SECOND.config, 2)]).toEqual([true, false]);
  });

  it('counts a signer only in the current config and its newest generation', () => {
    const later = restored(THIRD, 4).membership;
    expect(membership.countsNow(signedBy(THIRD, 4))).toBe(true);
    expect(membership.countsNow(signedBy(SECOND, 4))).toBe(false);
    expect(later.countsNow(signedBy(THIRD, 4))).toBe(false);
    expect(later.countsNow(signedBy(THIRD, 4, 2))).toBe(true);
    expect(later.countsNow(signedBy(THIRD, 5))).toBe(true);
    expect(later.isSuperseded(signedBy(SECOND, 4))).toBe(false);
  });

  it('groups statements by config, with no omissions or duplicates', async () => {
    const signer = fc
      .constantFrom(FIRST, SECOND, THIRD)
      .chain((each) =>
        fc.record({ by: fc.constantFrom(...each.indexes).map((index) => signedBy(each, index)), at: fc.nat() }),
      );
    await fc.assert(
      fc.property(fc.array(signer), (signed) => {
        const groups = membership.byConfig(signed);
        expect(groups.flatMap((group) => group.signed)).toHaveLength(signed.length);
        expect(new Set(groups.flatMap((group) => group.signed))).toEqual(new Set(signed));
        const epochs = groups.map(({ config }) => config.epoch);
        expect(epochs).toEqual([...new Set(epochs)].sort());
        for (const { config, signed: ofConfig } of groups) {
          expect(ofConfig.length).toBeGreaterThan(0);
          expect(ofConfig.every(({ by }) => by.configId === config.id)).toBe(true);
        }
      }),
    );
  });
});

describe('when guardians were restored', () => {
  const grown = [2, 3].reduce((federation, next) => restored(federation, 1, next), restored(restored(SECOND, 4), 3, 5));
  const { instances, chain } = grown.membership;

  it('gives the same generations and keys regardless of the order of instances', async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray([...instances], { minLength: instances.length }), (order) => {
        const shuffled = new Membership({ chain, instances: order });
        for (const guardian of SECOND.config.guardians) {
          expect(shuffled.generationOf(2, guardian.index)).toBe(grown.membership.generationOf(2, guardian.index));
          expect(shuffled.findKey(SECOND.config, guardian)).toBe(grown.membership.findKey(SECOND.config, guardian));
          expect(shuffled.keysOf(SECOND.config, guardian)).toEqual(grown.membership.keysOf(SECOND.config, guardian));
        }
      }),
    );
  });

  it('keeps the keys of all past generations', () => {
    const [ada] = SECOND.config.guardians;
    const keyOf = (generation: number) => encodeBase64url(generationKey(SECOND.config, 1, generation).publicKey);
    expect(grown.membership.keysOf(SECOND.config, ada!)).toEqual([keyOf(3), keyOf(2), keyOf(1)]);
    expect(grown.membership.findKey(SECOND.config, ada!, 2)).toBe(keyOf(2));
    expect(grown.membership.findKey(SECOND.config, ada!, 4)).toBeNull();
    expect(grown.membership.generationOf(1, 1)).toBe(1);
    for (const key of [keyOf(1), keyOf(2), keyOf(3), ada!.sealingKey, FIRST.config.guardians[1]!.signingKey]) {
      expect(grown.membership.hasKey(key)).toBe(true);
    }
    expect(grown.membership.hasKey(keyOf(4))).toBe(false);
  });
});

describe("a membership's list of members", () => {
  const rolesOf = (of: Membership) => of.members.map(({ guardian, role, epoch }) => [guardian.index, role, epoch]);
  const staying = (indexes: readonly number[], epoch: number) => indexes.map((index) => [index, 'staying', epoch]);

  it('contains the guardians of the current config', () => {
    expect(rolesOf(FIRST.membership)).toEqual(staying([1, 2, 3, 4, 5], 1));
    expect(FIRST.membership.members[0]).toMatchObject({ signingKey: FIRST.seats.get(1)!.publicKey });
  });

  it("includes an agreed config's guardians, marked as joining, staying or leaving", () => {
    const agreed = verifySuccessorConfig(successorText(FIRST, successorMembers(FIRST), 2), FIRST.membership);
    const joining = [6, 7].map((index) => [index, 'joining', 2]);
    const stay = staying([3, 4, 5], 1);
    expect(rolesOf(FIRST.membership.with({ agreed }))).toEqual([
      ...staying([1], 1),
      [2, 'leaving', 1],
      ...stay,
      ...joining,
    ]);
    expect(rolesOf(FIRST.membership.with({ agreed }).with({ agreed: null }))).toEqual(rolesOf(FIRST.membership));
  });

  it('includes guardians that left in the last reshare, but not in earlier ones', () => {
    const newer = staying([3, 4, 5, 6, 7], 2);
    expect(rolesOf(SECOND.membership)).toEqual([...staying([1], 2), [2, 'leaving', 1], ...newer]);
    const gone = reshared(SECOND, 3, successorMembers(SECOND, 3, [3], [])).membership;
    expect(rolesOf(gone)).toEqual([...staying([1], 3), [3, 'leaving', 2], ...staying([4, 5, 6, 7], 3)]);
  });

  it('lets a former guardian return under its index with new keys', () => {
    const back = new Map(successorMembers(SECOND, 3, [], [])).set(2, memberOf('Bo', undefined, 3));
    expect(rolesOf(reshared(SECOND, 3, back).membership)).toEqual(staying([1, 2, 3, 4, 5, 6, 7], 3));
  });

  it('gives each member the signing key of its newest generation', () => {
    const key = encodeBase64url(generationKey(SECOND.config, 4, 2).publicKey);
    const found = restored(SECOND, 4).membership.members.find(({ guardian }) => guardian.index === 4);
    expect(found?.signingKey).toBe(key);
  });
});
