import { afterEach, expect, it, jest } from '@jest/globals';
import { type NodeFederation, startTestFederation, startTestNodes } from '../../testing/test-federation.js';
import { BELOW_FLOOR, reportVersion, signSuite1Cards } from '../../testing/versions.fixture.js';
import { NodeClient } from './node.client.js';
import { PeerStatusService } from './peer-status.service.js';
import { VersionFloorService } from './version-floor.service.js';

let federation: NodeFederation;
afterEach(async () => {
  jest.restoreAllMocks();
  await federation?.stop();
});

it('refuses only once those who are behind leave fewer than q, and names them all', async () => {
  federation = await startTestFederation(3);
  const node = federation.nodes[0]!;
  await reportVersion(node, [2], BELOW_FLOOR);
  await expect(node.get(VersionFloorService).ensure()).resolves.toBeUndefined();
  await reportVersion(node, [3], BELOW_FLOOR);
  await expect(node.get(VersionFloorService).ensure()).rejects.toMatchObject({
    code: 'GUARDIAN_OUTDATED',
    message: expect.stringContaining('Guardian 2, Guardian 3 must upgrade to Wardkeep 0.24.0 or later'),
  });
});

it('judges neither a founder nor a silent guardian by a card from before an upgrade', async () => {
  signSuite1Cards(BELOW_FLOOR);
  federation = await startTestFederation(3);
  const node = federation.nodes[0]!;
  jest.spyOn(node.get(PeerStatusService), 'list').mockResolvedValue([]);
  await expect(node.get(VersionFloorService).ensure()).resolves.toBeUndefined();
});

it('refuses founders who report a version below the floor, or whose old card is all that is known', async () => {
  signSuite1Cards(BELOW_FLOOR);
  federation = await startTestNodes(3);
  const [first, , third] = federation.nodes;
  const cards = await Promise.all(
    federation.nodes.map(async (node) => (await node.admin<{ card: string }>('GET', '/card')).card),
  );
  const request = { body: { name: 'Test', cards, policies: {} } };
  const propose = async () => (await first!.call('console', 'POST', '/admin/v1/federation/propose', request)).body;
  await third!.stop();
  expect(await propose()).toMatchObject({
    code: 'GUARDIAN_OUTDATED',
    detail: 'Guardian 3 must upgrade to Wardkeep 0.24.0 or later',
  });
  const nodes = first!.get(NodeClient);
  const call = nodes.call.bind(nodes);
  jest.spyOn(nodes, 'call').mockImplementation(async (...args) => {
    const response = await call(...args);
    return { ...response, body: { ...(response.body as object), softwareVersion: BELOW_FLOOR } };
  });
  expect((await propose()).detail).toBe('Guardian 2, Guardian 3 must upgrade to Wardkeep 0.24.0 or later');
});
