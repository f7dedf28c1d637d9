// @tier full
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { FederationStatus, InvitationView } from '@wardkeep/operator';
import { NodeConfig } from '../../platform/config/node-config.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
  startTestNodes,
} from '../../testing/test-federation.js';

let federation: NodeFederation;
let outside: NodeFederation;
let joining: string[];
beforeAll(async () => {
  outside = await startTestNodes(1);
  joining = [(await outside.nodes[0]!.admin<{ card: string }>('GET', '/card')).card];
});
afterEach(async () => {
  jest.restoreAllMocks();
  await federation?.stop();
});
afterAll(() => outside?.stop());

const offerSuite2 = () => jest.spyOn(NodeConfig.prototype, 'offersSuite2', 'get');
const propose = async (node: FederationNode, body: object) =>
  (await node.call('console', 'POST', '/admin/v1/reshares', { body: { reason: 'routine', ...body } })).body;

it('throws GUARDIAN_OUTDATED for a newcomer that lacks the suite of the federation', async () => {
  federation = await startTestFederation(3);
  offerSuite2().mockReturnValue(false);
  expect(await propose(federation.nodes[0]!, { joining })).toMatchObject({
    code: 'GUARDIAN_OUTDATED',
    detail: 'suite 2 is not offered by Guardian 1',
  });
});

it('proposes a required switch only once all cards offer it, and tells a newcomer', async () => {
  const offers = offerSuite2().mockReturnValue(false);
  federation = await startTestFederation(3);
  const node = federation.nodes[0]!;
  expect(await node.admin<FederationStatus>('GET', '/federation')).toMatchObject({
    config: { suite: 'wardkeep-1' },
    lackingSuite2: [],
  });
  expect(await propose(node, { requireSuite2: true })).toMatchObject({ code: 'GUARDIAN_OUTDATED' });
  expect(await node.admin('GET', '/reshares')).toEqual({ reshares: [] });
  offers.mockReturnValue(true);
  expect(await propose(node, { requireSuite2: true, joining })).toMatchObject({
    switchesSuite: true,
    successor: { suite: 'wardkeep-2' },
  });
  await eventually(async () => {
    const { invitation } = await outside.nodes[0]!.admin<{ invitation: InvitationView | null }>('GET', '/invitation');
    return invitation?.switchesSuite === true;
  });
});
