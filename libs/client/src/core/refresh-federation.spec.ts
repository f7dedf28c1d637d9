import { describe, expect, it } from '@jest/globals';
import { merkleRoot, sha256, utf8 } from '@wardkeep/crypto/internal';
import { toMembershipRecord, verifyMembership, type FederationResponse } from '@wardkeep/protocol/internal';
import {
  agreeConfig,
  buildFederation,
  commitTo,
  federationResponseOf,
  guardianAt,
  honestNodes,
  lie,
  movedFederation,
  nextEpoch,
  nextGeneration,
  scriptedTransport,
  withTerms,
  type TestFederation,
} from '@wardkeep/testing';
import {
  culpritsOf,
  FederationSplitError,
  mergeMemberships,
  memoryStore,
  openFederation,
  outcomeOfError,
  readState,
  RefusedError,
  type DeviceStore,
} from './index.js';
import { join } from '../federation/join.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { refreshFederation } from './refresh-federation.js';
import { acrossEpochs } from './across-epochs.js';

const founding = buildFederation({ guardians: 5 });
const moved = movedFederation(founding);
const nodesOf = (federation: TestFederation) => scriptedTransport(honestNodes(federation));
const servesChainOf = (url: string, federation: TestFederation, index = 1) =>
  lie(
    (request) => request.url === `${url}/v1/federation`,
    (body: FederationResponse) => ({ ...body, ...federationResponseOf(federation, index) }),
  );

async function joined(federation: TestFederation): Promise<DeviceStore> {
  const store = memoryStore();
  await join(deviceOf(store, nodesOf(federation)), inviteTo(federation));
  return store;
}

describe('when a federation has moved to another epoch', () => {
  it('follows it on refresh, stores the chain, and finds the new guardians', async () => {
    const store = await joined(founding);
    const device = deviceOf(store, nodesOf(moved));
    const { config, urls, former } = await refreshFederation(device);
    expect([config.id, [...urls.keys()]]).toEqual([moved.config.id, [1, 3, 4, 5, 6, 7]]);
    expect(former.map(({ index }) => index)).toEqual([2]);
    expect((await openFederation(device)).membership.chain).toHaveLength(2);
    expect((await readState(device)).federations[0]?.highestEpoch).toBe(2);
  });

  it('learns the new config from a departed guardian if no staying one is reachable', async () => {
    const store = await joined(founding);
    const nodes = nodesOf(nextEpoch(founding, { leaving: [1, 2], joining: 2 }));
    for (const index of [3, 4, 5]) nodes.nodes.delete(`https://guardian-${String(index)}.example`);
    const refreshing = refreshFederation(deviceOf(store, nodes));
    // Too few of the new guardians are reachable, but the error shows that they were the ones asked.
    await expect(refreshing).rejects.toMatchObject({
      code: 'TOO_FEW_GUARDIANS',
      needed: 3,
      got: 2,
      missing: [3, 4, 5],
    });
  });

  it('joins the new epoch with an invite from the previous one', async () => {
    const device = deviceOf(memoryStore(), nodesOf(moved));
    expect((await join(device, inviteTo(founding))).config.id).toBe(moved.config.id);
  });

  it('ignores a node that serves only the old chain', async () => {
    const store = await joined(founding);
    const { url } = guardianAt(founding, 1);
    const device = deviceOf(store, nodesOf(moved), servesChainOf(url, founding));
    expect((await refreshFederation(device)).config.id).toBe(moved.config.id);
    expect(
      (await join(deviceOf(memoryStore(), nodesOf(moved), servesChainOf(url, founding)), inviteTo(founding))).config.id,
    ).toBe(moved.config.id);
  });

  it('does not roll back to the previous epoch', async () => {
    const store = await joined(moved);
    await expect(refreshFederation(deviceOf(store, nodesOf(founding)))).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    expect((await openFederation(deviceOf(store, nodesOf(founding)))).config.id).toBe(moved.config.id);
  });

  it('follows several epochs in one refresh', async () => {
    const store = await joined(founding);
    const third = nextEpoch(moved, { epoch: 4 });
    expect((await refreshFederation(deviceOf(store, nodesOf(third)))).config.epoch).toBe(4);
  });
});

describe('when nodes hold different membership records for one epoch', () => {
  it('merges the generations, and keeps the newest terms', () => {
    const two = nextGeneration(founding, 2).membership;
    const four = nextGeneration(withTerms(founding, { name: 'Harbour mint' }), 4).membership;
    for (const both of [mergeMemberships(two, four), mergeMemberships(four, two)]) {
      expect([both.generationOf(1, 2), both.generationOf(1, 4), both.name]).toEqual([2, 2, 'Harbour mint']);
    }
    expect(mergeMemberships(two, founding.membership)).toBe(two);
  });

  it('produces a merged record that verifies, in whatever order nodes learned of generations', () => {
    const both = nextGeneration(nextGeneration(founding, 2), 2);
    const skipped = nextGeneration(nextGeneration(founding, 2, { generation: 3 }), 4);
    const resting = nextGeneration(nextGeneration(founding, 3), 2, { acknowledgedBy: [1, 3, 4] });
    const alone = nextGeneration(nextGeneration(founding, 2, { acknowledgedBy: [1, 4, 5] }), 4);
    const pairs = [
      [both, skipped],
      [resting, alone],
      [nextGeneration(moved, 3), nextGeneration(both, 5)],
    ] as const;
    for (const [one, other] of pairs) {
      for (const joined of [
        mergeMemberships(one.membership, other.membership),
        mergeMemberships(other.membership, one.membership),
      ])
        expect(new Set(verifyMembership(toMembershipRecord(joined)).instances)).toEqual(new Set(joined.instances));
    }
  });

  it("accepts a guardian's new generation when the record shows its acknowledgements", async () => {
    const store = await joined(founding);
    const restored = nextGeneration(founding, 2);
    const { membership } = await refreshFederation(deviceOf(store, nodesOf(restored)));
    expect(membership.generationOf(1, 2)).toBe(2);
  });
});

describe('when two conflicting configs are both committed', () => {
  const [one, other] = ['one', 'other'].map((seed) => nextEpoch(founding, { seed })) as [
    TestFederation,
    TestFederation,
  ];
  const { url } = guardianAt(founding, 1);

  it('throws FEDERATION_SPLIT, stores both chains, and blocks further use of the federation', async () => {
    const store = await joined(founding);
    const device = deviceOf(store, nodesOf(one), servesChainOf(url, other));
    await expect(refreshFederation(device)).rejects.toThrowCode('FEDERATION_SPLIT', 'FederationSplitError');
    for (const again of [openFederation(device), refreshFederation(device), join(device, inviteTo(founding))])
      await expect(again).rejects.toThrowCode('FEDERATION_SPLIT');
    await expect(openFederation(device)).rejects.toThrow(
      /both signed by guardian 1 \(.+\), guardian 2 \(.+\), guardian 3 /,
    );
    const [stored] = (await readState(device)).federations;
    expect(new Set([stored?.membership, stored?.split])).toEqual(
      new Set([toMembershipRecord(one.membership), toMembershipRecord(other.membership)]),
    );
  });

  it('detects the split even if one chain is longer', () => {
    expect(() => mergeMemberships(one.membership, nextEpoch(other).membership)).toThrow(FederationSplitError);
  });

  it('names the guardians that voted for both, and nobody else', () => {
    const lastFirst = { ...founding, guardians: founding.guardians.toReversed() };
    const { membership } = commitTo(lastFirst, agreeConfig(founding, { seed: 'other' }), merkleRoot([]));
    const { index, name } = founding.config.guardians[2]!;
    const error = expect.objectContaining({ equivocators: [{ index, name }] });
    expect(() => mergeMemberships(one.membership, membership)).toThrow(error);
    expect(() => mergeMemberships(one.membership, membership)).toThrow(`both signed by guardian 3 (${name}):`);
  });

  it('detects a split if one config was committed twice with different Merkle roots', () => {
    const agreed = agreeConfig(founding);
    const [a, b] = ['a', 'b'].map((leaf) => commitTo(founding, agreed, merkleRoot([sha256(utf8(leaf))])).membership);
    expect(a!.current.id).toBe(b!.current.id);
    expect(() => mergeMemberships(a!, b!)).toThrow(FederationSplitError);
    expect(mergeMemberships(a!, founding.membership)).toBe(a);
  });
});

describe('when a guardian reports another epoch', () => {
  it.each(['EPOCH_OVER', 'FEDERATION_MOVED', 'WRONG_EPOCH'])('does not blame it for %s', (code) => {
    const outcome = outcomeOfError(3, new RefusedError(3, code, 409, 'elsewhere'))!;
    expect([outcome.kind, culpritsOf([outcome])]).toEqual(['moved', []]);
  });

  it('retries once in the new epoch, and then rethrows EPOCH_OVER', async () => {
    const store = await joined(founding);
    const device = deviceOf(store, nodesOf(moved));
    let times = 0;
    const failing = acrossEpochs(device, await openFederation(device), async () => {
      times++;
      throw new RefusedError(1, 'EPOCH_OVER', 409, 'elsewhere');
    });
    await expect(failing).rejects.toThrowCode('EPOCH_OVER');
    expect(times).toBe(2);
  });

  it('does not retry if no new config backs the report', async () => {
    const store = await joined(founding);
    const device = deviceOf(store, nodesOf(founding));
    let times = 0;
    const done = await acrossEpochs(
      device,
      await openFederation(device),
      async () => ++times,
      () => true,
    );
    expect(done).toBe(1);
  });
});
