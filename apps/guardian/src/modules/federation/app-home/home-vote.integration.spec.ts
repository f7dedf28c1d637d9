// @tier ci
import type { RequestListener } from 'node:http';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { CEREMONY_API, type HomeChoice } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
  startTestNodes,
  untilHomeIs,
} from '../../../testing/test-federation.js';
import { APP_PAGE, serveApp, startTestHome, type TestHome } from '../../../testing/test-home.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { ConfigRepository } from '../../membership/config.repository.js';
import { NodeTaskRegistry } from '../../notifications/tasks/node-task-registry.js';
import { proposalOf } from '../ceremony/ceremony.service.js';
import { FoundingHomeRepository } from './founding-home.repository.js';

const PAGES: Readonly<Record<string, RequestListener>> = {
  '/parked/': (_, response) => response.end('<title>Wardkeep</title>'),
  '/gone/': (_, response) => response.writeHead(404).end(APP_PAGE),
  '/moved/': (_, response) => response.writeHead(302, { location: '/' }).end(APP_PAGE),
  '/huge/': (_, response) => response.end(APP_PAGE.padEnd(2 ** 21)),
};

let site: TestHome;
let federation: NodeFederation;
let [ada, ben, cy] = [] as unknown as [FederationNode, FederationNode, FederationNode];
const homeAt = (path: string): HomeChoice => ({ ...site.choice, url: site.choice.url + path });
const post = async (node: FederationNode, path: string, body: object) =>
  (await node.call('console', 'POST', `/admin/v1${path}`, { body })).body;
const tasksOf = async (node: FederationNode) => (await node.get(NodeTaskRegistry).list()).map(({ kind }) => kind);
const proposalAt = async (node: FederationNode, configId: string) =>
  (await node.admin('GET', '/federation/proposal?preflight=false')).proposals.find(
    (each: { configId: string }) => each.configId === configId,
  );

beforeAll(async () => {
  site = await startTestHome((request, response) => (PAGES[request.url ?? ''] ?? serveApp)(request, response));
});
afterAll(() => site.stop());

describe('when a federation is founded', () => {
  let cards: string[];
  const propose = (home: object, name = 'Test') => post(ada, '/federation/propose', { name, cards, home });

  beforeAll(async () => {
    federation = await startTestNodes(3);
    [ada, ben, cy] = federation.nodes as [FederationNode, FederationNode, FederationNode];
    cards = await Promise.all(federation.nodes.map(async (node) => (await node.admin('GET', '/card')).card));
  });
  afterAll(() => federation.stop());

  it("refuses an address that does not serve the app, or is a founder's, and signs nothing", async () => {
    const silent = { ...site.choice, url: `http://127.0.0.1:${await findFreePort()}` };
    for (const home of [...Object.keys(PAGES).map(homeAt), silent])
      expect(await propose(home)).toMatchObject({ code: 'HOME_NOT_APP' });
    expect(await propose({ ...silent, url: `localhost:${ben.port}` })).toMatchObject({ code: 'HOME_HOST_REFUSED' });
    expect(await propose({ ...silent, url: 'not an address' })).toMatchObject({ code: 'ADDRESS_INVALID' });
    expect((await ada.admin('GET', '/federation/proposal')).proposals).toEqual([]);
  });

  it('lets no founder sign while the proposer shows them different homes', async () => {
    await cy.stop();
    const { configId } = await propose(site.choice, 'Two-faced');
    await eventually(async () => (await proposalAt(ben, configId)) !== undefined);
    const { config } = (await ada.get(ConfigRepository).find(configId))!;
    const sent = await proposalOf(config, ada.get(AnnouncementRepository), ada.get(FoundingHomeRepository));
    await ada.admin('POST', '/federation/abandon', { configId });
    await cy.start();
    for (const node of [ben, cy])
      await node.call('public', 'POST', CEREMONY_API.proposal.path, { body: { ...sent, home: homeAt('/other') } });
    for (const [node, home] of [
      [ben, site.choice],
      [cy, homeAt('/other')],
    ] as const) {
      expect((await proposalAt(node, configId)).home).toEqual(home);
      const { code, failures } = await post(node, '/federation/sign', { configId, home });
      expect(code).toBe('PREFLIGHT_FAILED');
      expect(failures).toContainEqual(expect.objectContaining({ code: 'HOME_DIFFERS' }));
    }
  });

  it('signs only the home that was shown, also on a node that has restarted since', async () => {
    const { configId } = await propose({ ...site.choice, url: `${site.choice.url.replace('http://', '')}/` });
    for (const node of [ben, cy]) await eventually(async () => (await proposalAt(node, configId)) !== undefined);
    const { home } = await proposalAt(ben, configId);
    expect(home).toEqual(site.choice);
    for (const other of [undefined, homeAt('/other'), { ...home, holder: 'Eve' }])
      expect(await post(ben, '/federation/sign', { configId, home: other })).toMatchObject({
        code: 'PROPOSAL_NOT_FOUND',
      });
    await ben.admin('POST', '/federation/sign', { configId, home });
    await ben.stop();
    await ben.start();
    await cy.admin('POST', '/federation/sign', { configId, home });
    for (const node of federation.nodes)
      await eventually(async () => (await node.call('public', 'GET', '/v1/federation')).body.home?.length === 3);
    expect(await tasksOf(ben)).toEqual([]);
    expect((await ben.admin('POST', '/invites', {})).link).toMatch(`${home.url}/#wk1`);
  });
});

describe('when a federation has no home', () => {
  beforeAll(async () => {
    federation = await startTestFederation(3);
    [ada, ben, cy] = federation.nodes as [FederationNode, FederationNode, FederationNode];
  });
  afterAll(() => federation.stop());

  it('has a task, and throws HOME_MISSING for an invite until q guardians have signed', async () => {
    expect(await tasksOf(ada)).toEqual(['no-home']);
    expect(await post(ada, '/federation/home', homeAt('/parked'))).toMatchObject({ code: 'HOME_NOT_APP' });
    const own = { ...site.choice, url: `http://127.0.0.1:${cy.port}` };
    expect(await post(ada, '/federation/home', own)).toMatchObject({ code: 'HOME_HOST_REFUSED' });
    for (let again = 0; again < 2; again++)
      expect(await post(ada, '/federation/home', site.choice)).toMatchObject({
        inForce: null,
        proposals: [{ signedBy: [1], isSigned: true }],
        task: null,
      });
    expect(await post(ada, '/invites', {})).toMatchObject({ code: 'HOME_MISSING' });
    expect(await ada.admin('GET', '/invites')).toMatchObject({ invites: [], closedBy: 'no-home' });
    await ben.admin('POST', '/federation/home', site.choice);
    await untilHomeIs(site.choice, federation.nodes);
    expect(await tasksOf(cy)).toEqual([]);
    expect((await cy.admin('GET', '/invites')).closedBy).toBeNull();
  });

  it('moves it with q guardians, and not with one', async () => {
    const next = homeAt('/next');
    for (const home of [homeAt('/first-thought'), next]) await cy.admin('POST', '/federation/home', home);
    await eventually(async () => (await ben.admin('GET', '/federation/home')).proposals[0]?.url === next.url);
    expect(await ben.admin('GET', '/federation/home')).toMatchObject({ inForce: site.choice, proposals: [next] });
    expect(await tasksOf(ben)).toEqual(['home-proposal']);
    await ben.admin('POST', '/federation/home', next);
    await untilHomeIs(next, federation.nodes);
    expect((await ada.admin('POST', '/invites', {})).link).toMatch(`${next.url}/#wk1`);
  });

  it("throws HOME_HOST_REFUSED for a reshare that adds a guardian on the home's host", async () => {
    const joining = await startTestNodes(1);
    try {
      const newcomer = joining.nodes[0]!;
      const { name, contact, urls } = await newcomer.admin('GET', '/card');
      const { card } = await newcomer.admin('PUT', '/node', { name, contact, urls: [...urls, site.choice.url] });
      expect(await post(ada, '/reshares', { reason: 'routine', joining: [card] })).toMatchObject({
        code: 'HOME_HOST_REFUSED',
      });
    } finally {
      await joining.stop();
    }
  });
});
