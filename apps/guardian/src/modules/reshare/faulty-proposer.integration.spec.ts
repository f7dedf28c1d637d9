// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ReshareView } from '@wardkeep/operator';
import { type Membership, proposeSuccessor, signingKeyField, verifyCard } from '@wardkeep/protocol/internal';
import { buildGuardian, seededRng } from '@wardkeep/testing';
import { Database } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
} from '../../testing/test-federation.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementStoreService } from '../statements/statement-store.service.js';
import { newestReshareOn } from './refresh.fixture.js';
import { ReshareRecordService } from './state/reshare-record.service.js';
import { EpochErasureService } from './transition/epoch-erasure.service.js';

describe('when one guardian makes proposals that nobody wants', () => {
  let federation: NodeFederation;
  let first: FederationNode;
  let faulty: FederationNode;
  beforeAll(async () => {
    federation = await startTestFederation(3);
    [first, , faulty] = federation.nodes as [FederationNode, FederationNode, FederationNode];
  });
  afterAll(() => federation?.stop());

  /** Proposes to replace all guardians. Every node stores it directly, as it would within the daily bound. */
  async function propose(epoch: number, policies: object = {}): Promise<string> {
    const membership = await faulty.get(FederationService).current();
    const { current, name } = membership;
    const issuedAt = Date.now();
    const guardians = [4, 5, 6].map((index) => {
      const { card } = buildGuardian(index, seededRng(`${epoch} ${index}`), issuedAt, { epoch });
      return { index, card: verifyCard(card.text) };
    });
    const terms = { name, configId: current.id, policies: { ...current.policies, ...policies } } as Membership['terms'];
    const successor = proposeSuccessor(
      { epoch, guardians, recoverThreshold: 2, approvalThreshold: 2, issuedAt },
      membership.with({ terms }),
      { index: 3, generation: 1, key: faulty.get(Keystore).signingKey(current.epoch) },
    );
    const statement = await faulty.get(FederationService).sign('reshare-proposal', {
      configId: current.id,
      successor: successor.statement.text,
      reason: 'routine',
      deadline: issuedAt + 3_600_000,
      keys: current.guardians.map(({ index, signingKey }) => ({ index, key: signingKeyField.parse(signingKey) })),
    });
    for (const node of federation.nodes)
      await node
        .get(Database)
        .write((tx) => node.get(StatementStoreService).record(tx, [{ statement, shared: true, origin: 'peer/3' }]));
    return statement.id;
  }

  it('keeps the thresholds in a refresh', async () => {
    const { reshareId } = await first.admin<ReshareView>('POST', '/reshares', {
      reason: 'routine',
      recoverThreshold: 3,
    });
    for (const node of federation.nodes.slice(1)) {
      await eventually(async () => (await newestReshareOn(node))?.reshareId === reshareId);
      await node.admin('POST', '/reshares/agree', { reshareId });
    }
    for (const node of federation.nodes)
      await eventually(async () => (await newestReshareOn(node))?.erased.length === 3);
    const { successor } = await federation.nodes[1]!.admin<ReshareView>('POST', '/reshares', { reason: 'routine' });
    expect(successor).toMatchObject({ epoch: 3, recoverThreshold: 3, approvalThreshold: 3 });
  });

  it("keeps a reshare's keys when it discards another proposal of the same number", async () => {
    await first.get(EpochErasureService).discard(await first.get(ReshareRecordService).get(await propose(3)));
    expect(first.get(Keystore).opensEpoch(3)).toBe(true);
  });

  it('throws PROPOSAL_INVALID to an operator who agrees to a trial or to a far epoch', async () => {
    for (const reshareId of [await propose(4, { trial: true }), await propose(1_000_000)]) {
      const { body } = await first.call('console', 'POST', '/admin/v1/reshares/agree', { body: { reshareId } });
      expect(body.code).toBe('PROPOSAL_INVALID');
    }
  });

  it('throws KEM_KEYS_MISSING to an operator who agrees to guardians that withhold their keys', async () => {
    const reshareId = await propose((await first.get(ReshareRecordService).epochs()).next);
    await expect(first.admin('POST', '/reshares/agree', { reshareId })).rejects.toThrow('KEM_KEYS_MISSING');
  });

  it('lets another guardian propose after more than 64 of them', async () => {
    for (let epoch = 4; epoch < 70; epoch++) await propose(epoch);
    const { successor } = await first.admin<ReshareView>('POST', '/reshares', { reason: 'routine' });
    expect(successor.epoch).toBe(70);
  });
});
