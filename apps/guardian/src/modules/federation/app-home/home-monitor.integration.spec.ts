import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import { afterAll, beforeAll, beforeEach, expect, it } from '@jest/globals';
import { portalDigest } from '@wardkeep/protocol/internal';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
} from '../../../testing/test-federation.js';
import { HomeOutageService } from '../../monitoring/conditions/home-outage.service.js';
import { PeerTransport } from '../../peers/transport.js';
import { HomeMonitorWorker } from './home-monitor.worker.js';
import { signHome } from './home.fixture.js';
import { probeHome } from './probe-home.js';

const files = [{ path: 'index.html', sha256: 'a'.repeat(64) }];
const digest = portalDigest(files);
const JSON_TYPE = { 'content-type': 'application/json' };

const serving =
  (build: unknown): RequestListener =>
  ({ url: path }, response) => {
    if (path === '/app/') response.end('<!doctype html>');
    else if (path === '/app/build.json' && build !== null)
      response.writeHead(200, JSON_TYPE).end(JSON.stringify(build));
    else response.writeHead(404).end();
  };

let respond = serving({ digest, files });
const server = createServer((request, response) => respond(request, response));
let federation: NodeFederation;
let node: FederationNode;
let url: string;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/app`;
  federation = await startTestFederation(3);
  node = federation.nodes[0]!;
  await signHome(federation.nodes, url, 100);
});
beforeEach(() => {
  respond = serving({ digest, files });
});
afterAll(async () => {
  await federation.stop();
  server.close();
});

const shown = async () => (await node.admin('GET', '/federation')).homeCheck;

it('shows the holder and the digest of a new home without being asked', async () => {
  await eventually(async () => (await shown())?.digest === digest);
  expect(await shown()).toMatchObject({ url, holder: 'Valley Software', problem: null });
});

it('reports the second failed check in a row, keeps the last digest, and clears', async () => {
  const check = async () => {
    await node.get(HomeMonitorWorker).check(url);
    return (await node.get(HomeOutageService).observe())['home-down'];
  };
  expect(await check()).toBeNull();
  respond = (_, response) => void response.writeHead(502).end();
  expect(await check()).toBeNull();
  expect((await check())?.detail).toBe(
    `${url}, which Valley Software runs, is down: its page responds with status 502.`,
  );
  expect(await shown()).toMatchObject({ digest, problem: 'its page responds with status 502' });
  respond = serving({ digest, files });
  expect(await check()).toBeNull();
});

it.each<[string, RequestListener, string]>([
  ['a redirect', (_, response) => void response.writeHead(301, { location: '/other/' }).end(), 'status 301'],
  ['a parked domain', (_, response) => void response.end('<p>For sale</p>'), 'does not describe a build'],
  ['a page without a list', serving(null), 'build.json responds with status 404'],
  ['a digest of other files', serving({ digest: 'b'.repeat(64), files }), 'does not describe a build'],
  ['a file that is listed twice', serving({ digest, files: [...files, ...files] }), 'does not describe a build'],
  ['an oversized page', (_, response) => void response.end(Buffer.alloc(600 * 1024)), 'bytes'],
  ['a dropped connection', (request) => void request.socket.destroy(), 'does not respond'],
])('does not take %s for the app', async (_, listener, problem) => {
  respond = listener;
  expect(await probeHome(node.get(PeerTransport), url)).toEqual({ problem: expect.stringContaining(problem) });
});
