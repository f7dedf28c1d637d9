// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { MembershipRepository } from '../../membership/membership.repository.js';
import { foundingEpoch } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { FederationModule } from '../federation.module.js';
import { AcknowledgementWorker } from './acknowledgement.worker.js';

const DAY = 86_400_000;
const STOLEN = 2;

describeOnBothEngines('when a thief of a share file claims one generation after another', (databases) => {
  let node: RecoveryNode;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open(), foundingEpoch, [FederationModule]);
  });
  afterEach(() => node.stop());

  const claim = (next: number) =>
    node.takeAs(STOLEN, 'instance-claim', { next, nextKey: encodeBase64url(systemRng.bytes(32)) });
  /** The highest generation that this node has acknowledged. */
  const acknowledged = async (): Promise<number> => {
    await node.get(AcknowledgementWorker).acknowledge();
    const known = await node.get(MembershipRepository).acknowledged(node.db);
    return Math.max(0, ...known.map(({ generation }) => generation));
  };

  it('does not acknowledge a generation so high that the operator could not exceed it', async () => {
    await claim(Number.MAX_SAFE_INTEGER);
    expect(await acknowledged()).toBe(0);
    await claim(2);
    expect(await acknowledged()).toBe(2);
  });

  it('acknowledges 8 generations a day, and the highest pending one the next day', async () => {
    for (let next = 2; next <= 9; next++) {
      await claim(next);
      expect(await acknowledged()).toBe(next);
    }
    for (const next of [10, 11]) await claim(next);
    expect(await acknowledged()).toBe(9);
    node.clock.time += DAY;
    expect(await acknowledged()).toBe(11);
  });

  it('acknowledges no instance while it is not ready, unless the claim declares the old machine destroyed', async () => {
    node.gate.isOpen = false;
    await claim(2);
    expect(await acknowledged()).toBe(0);
    const nextKey = encodeBase64url(systemRng.bytes(32));
    await node.takeAs(STOLEN, 'instance-claim', { next: 3, nextKey, formerDestroyed: true });
    expect(await acknowledged()).toBe(3);
  });
});
