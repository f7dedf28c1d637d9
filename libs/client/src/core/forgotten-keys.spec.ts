import { describe, expect, it } from '@jest/globals';
import { toMembershipRecord, withInstances } from '@wardkeep/protocol/internal';
import {
  buildFederation,
  claimGeneration,
  nextEpoch,
  nextGeneration,
  signAsGuardian,
  withTerms,
  type TestFederation,
} from '@wardkeep/testing';
import { hasChangedKeys } from './across-epochs.js';
import { mergeMemberships } from './merge-memberships.js';

const founding = buildFederation({ guardians: 3 });
const onDay = (day: number, federation = founding) => ({ ...federation, now: founding.now + day * 86_400_000 });

/** Restores every guardian from a file of the founding day. */
const restoredOn = (day: number, generation = 2) =>
  [1, 2, 3].reduce(
    (federation, index) => nextGeneration(federation, index, { generation, seed: `${day}` }),
    onDay(day),
  );

function expectMergeToKeep({ membership }: TestFederation, other: Pick<TestFederation, 'membership'>) {
  for (const merged of [mergeMemberships(membership, other.membership), mergeMemberships(other.membership, membership)])
    expect(toMembershipRecord(merged)).toEqual(toMembershipRecord(membership));
}

describe('when all nodes are restored from files that predate an earlier restore', () => {
  it.each([2, 3])('replaces the keys of generation %i, which no node can bring back', (generation) => {
    expectMergeToKeep(restoredOn(2), restoredOn(1, generation));
  });

  it('drops terms that the forgotten keys signed', () => {
    expectMergeToKeep(restoredOn(2), withTerms(restoredOn(1), { name: 'Harbour mint' }));
  });

  it('repairs a stored membership that mixes the keys of both restores', () => {
    const second = nextGeneration(onDay(2), 1);
    const [forgotten] = nextGeneration(onDay(1), 1, { generation: 3 }).membership.instances;
    const mixed = withInstances(second.membership, [forgotten!.proof]);
    expectMergeToKeep(second, { membership: mixed });
    // The operation that led to the repair is repeated, although the device has learned no key.
    expect(hasChangedKeys(second.membership, mixed)).toBe(true);
    expect(hasChangedKeys(second.membership, second.membership)).toBe(false);
  });

  it('never returns to an earlier epoch', () => {
    expectMergeToKeep(nextEpoch(restoredOn(1)), restoredOn(2));
  });
});

describe('when one signer dates a superseded generation after its successor', () => {
  it.each([1, 2, 3])('keeps the successor, if that signer is guardian %i', (liar) => {
    const membershipWith = (generation: number, day: number, falseDay: number) => {
      const signerAt = (index: number) => onDay(index === liar ? falseDay : day);
      const { claim } = claimGeneration(signerAt(1), 1, { generation });
      const fields = { claimId: claim.id, guardianIndex: 1, next: generation, nextKey: claim.body.nextKey };
      const acknowledge = (index: number) => signAsGuardian(signerAt(index), index, 'instance-acknowledgement', fields);
      return withInstances(founding.membership, [[claim.text, acknowledge(2).text, acknowledge(3).text]]);
    };
    const [superseded, successor] = [membershipWith(2, 1, 9), membershipWith(3, 2, 0)];
    for (const merged of [mergeMemberships(superseded, successor), mergeMemberships(successor, superseded)])
      expect(merged.generationOf(1, 1)).toBe(3);
  });
});
