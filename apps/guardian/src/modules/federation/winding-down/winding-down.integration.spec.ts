// @tier ci
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { collectWindingDown, isWindingDown, verifyMembership } from '@wardkeep/protocol/internal';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { eventually, startFederationWithHome, type NodeFederation } from '../../../testing/test-federation.js';
import { codeOf } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';

describeOnBothEngines('when guardians declare that their federation winds down', (databases) => {
  let node: RecoveryNode;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
  });
  afterEach(() => node.stop());

  const declareAs = async (index: number): Promise<string> => {
    const { text } = node.signAs(index, 'winding-down', { configId: node.config.id });
    return (await node.statements.accept({ text }, `peer/${index}`)).outcome;
  };
  const enrol = (owner: string, version = 1) =>
    codeOf(() => node.enrol(owner, undefined, { number: version, backupVersion: version }));

  it('throws FEDERATION_WINDING_DOWN only to new owners, and only after q declarations', async () => {
    await enrol('ada');
    const [first, ...others] = node.quorum;
    for (const index of others) expect(await declareAs(index)).toBe('new');
    expect(await declareAs(others[0]!)).toBe('known');
    expect(await enrol('bo')).toBe('ok');
    await declareAs(first!);
    expect(await enrol('cy')).toBe('FEDERATION_WINDING_DOWN');
    // An enrolled owner can still store a new version.
    expect(await enrol('ada', 2)).toBe('ok');
    const { claim } = await node.openClaim();
    await node.approve(claim.id);
    expect((await node.cases.get(claim.id)).status).toBe('approved');
  });

  it('throws WRONG_CONFIG for a declaration about another config', async () => {
    const { text } = node.signAs(node.others[0]!, 'winding-down', { configId: 'A'.repeat(43) });
    expect(await codeOf(() => node.statements.accept({ text }, 'peer/2'))).toBe('WRONG_CONFIG');
  });
});

describe('when q guardians of a running federation declare a wind-down', () => {
  let federation: NodeFederation;
  beforeAll(async () => {
    federation = await startFederationWithHome(3);
  });
  afterAll(() => federation.stop());

  it('winds down on the remaining node too, which serves verifiable declarations', async () => {
    const [first, second, third] = federation.nodes as [
      NodeFederation['nodes'][number],
      NodeFederation['nodes'][number],
      NodeFederation['nodes'][number],
    ];
    const wrong = await first.call('console', 'POST', '/admin/v1/federation/wind-down', { body: { name: 'Tset' } });
    expect(wrong.body.code).toBe('WINDING_DOWN_NAME_DIFFERS');
    const declare = (node: typeof first) => node.admin('POST', '/federation/wind-down', { name: 'Test' });
    expect(await declare(first)).toEqual({ inForceSince: null, declaredBy: [1], needed: 2, declaredHere: true });
    expect(await declare(first)).toMatchObject({ declaredBy: [1] });
    expect((await third.call('console', 'POST', '/admin/v1/invites', { body: {} })).status).toBe(201);
    await declare(second);
    await eventually(async () => {
      const { windingDown } = await third.admin('GET', '/federation');
      return windingDown.inForceSince !== null && !windingDown.declaredHere;
    });
    const refused = await third.call('console', 'POST', '/admin/v1/invites', { body: {} });
    expect(refused.body.code).toBe('FEDERATION_WINDING_DOWN');
    const { body } = await third.call('public', 'GET', '/v1/federation');
    const { federationId } = (await first.admin('GET', '/federation')).config;
    const membership = verifyMembership(body.membership, federationId);
    expect(isWindingDown(collectWindingDown(body.windingDown, membership).keys(), membership)).toBe(true);
  });
});
