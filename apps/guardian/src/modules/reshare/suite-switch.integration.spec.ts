// @tier full
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { FederationStatus, InvitationView } from '@wardkeep/operator';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
  startTestNodes,
} from '../../testing/test-federation.js';
import { BELOW_FLOOR, signSuite1Cards } from '../../testing/versions.fixture.js';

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

const propose = async (node: FederationNode, body: object) =>
  (await node.call('console', 'POST', '/admin/v1/reshares', { body: { reason: 'routine', ...body } })).body;

it('throws GUARDIAN_OUTDATED for new cards that lack the suite of the federation', async () => {
  federation = await startTestFederation(3);
  signSuite1Cards();
  expect(await propose(federation.nodes[0]!, { joining })).toMatchObject({
    code: 'GUARDIAN_OUTDATED',
    detail: expect.stringMatching(/^Guardian 1, Guardian 2, Guardian 3, Guardian 1 must upgrade .* to offer suite 2$/),
  });
});

it('names the guardians of a successor who are below the version floor, and proposes nothing', async () => {
  federation = await startTestFederation(3);
  signSuite1Cards(BELOW_FLOOR);
  expect(await propose(federation.nodes[0]!, { leaving: [2], joining })).toMatchObject({
    code: 'GUARDIAN_OUTDATED',
    detail: 'Guardian 1, Guardian 3, Guardian 1 must upgrade to Wardkeep 0.24.0 or later',
  });
  expect(await federation.nodes[0]!.admin('GET', '/reshares')).toEqual({ reshares: [] });
});

it('proposes a required switch only once all cards offer it, and tells a newcomer', async () => {
  const offers = signSuite1Cards();
  federation = await startTestFederation(3);
  const node = federation.nodes[0]!;
  expect(await node.admin<FederationStatus>('GET', '/federation')).toMatchObject({
    config: { suite: 'wardkeep-1' },
  });
  expect(await propose(node, { requireSuite2: true })).toMatchObject({ code: 'GUARDIAN_OUTDATED' });
  expect(await node.admin('GET', '/reshares')).toEqual({ reshares: [] });
  offers.mockRestore();
  expect(await propose(node, { requireSuite2: true, joining })).toMatchObject({
    switchesSuite: true,
    successor: { suite: 'wardkeep-2' },
  });
  await eventually(async () => {
    const { invitation } = await outside.nodes[0]!.admin<{ invitation: InvitationView | null }>('GET', '/invitation');
    return invitation?.switchesSuite === true;
  });
});
