import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { isSignedPeerRequest, parsePeerHeader } from '@wardkeep/guardian/dist/modules/peers/peer-header.js';
import { PEER_HEADER, signResponse } from '@wardkeep/protocol/internal';
import { type GuardianNode, World } from '../../e2e/harness/index.js';
import { finishFirstScrub } from '../frame/first-scrub.js';
import { foundSolo, NODE_INDEX, type SoloFederation } from '../solo/solo-federation.js';
import { copyDatabase } from '../throughput/databases.js';

/** The ways to run a node, by the name that the figures carry. */
export const DEPLOYMENTS = {
  SQLite: { database: 'sqlite', processes: 1 },
  PostgreSQL: { database: 'postgresql', processes: 1 },
  'PostgreSQL, two processes': { database: 'postgresql', processes: 2 },
} as const;
export type DeploymentName = keyof typeof DEPLOYMENTS;

/** The harness's fault injection reads files on every commit and write, which is not what is measured. */
const NO_FAULTS = { WARDKEEP_TEST_DIE_FILE: '', WARDKEEP_TEST_CUT_FILE: '' };

/** One real guardian of a 3-of-5 federation, whose peers respond at once and know nothing new. */
export interface Deployment extends SoloFederation {
  readonly processes: readonly GuardianNode[];
  readonly ports: readonly number[];
  /** A database with the node's schema, on the same engine and disk, for the bare loop. */
  readonly floorDatabase: string;
}

/**
 * Runs `work` on a new deployment, and removes it.
 *
 * @param options - `shiftsClock` enables `GuardianNode.shiftClock`
 */
export async function withDeployment<T>(
  name: DeploymentName,
  work: (deployment: Deployment) => Promise<T>,
  { shiftsClock = false } = {},
): Promise<T> {
  const world = new World();
  let peers: Server | undefined;
  try {
    const solo = await foundSolo(world, DEPLOYMENTS[name].database);
    const { node } = solo;
    await finishFirstScrub(node);
    await node.stop();
    const floorDatabase = await copyDatabase(world, node, 'floor');
    node.plan = { ...node.plan, environment: shiftsClock ? NO_FAULTS : { ...NO_FAULTS, WARDKEEP_TEST_CLOCK_FILE: '' } };
    const processes = DEPLOYMENTS[name].processes === 1 ? [node] : [node, await makeTwin(world, node)];
    peers = await servePeers(solo);
    await Promise.all(processes.map((each) => each.start()));
    for (const each of processes) await each.untilReady();
    return await work({ ...solo, processes, ports: processes.map(({ plan }) => plan.publicPort), floorDatabase });
  } finally {
    await world.close();
    peers?.closeAllConnections();
    peers?.close();
  }
}

/** Makes a second process with the first one's lifted rate limits. */
async function makeTwin(world: World, first: GuardianNode): Promise<GuardianNode> {
  const twin = await world.makeTwin(first);
  const read = async ({ folder }: GuardianNode) =>
    JSON.parse(await readFile(join(folder, 'node.json'), 'utf8')) as { readonly rateLimits?: object };
  const { rateLimits } = await read(first);
  await writeFile(join(twin.folder, 'node.json'), JSON.stringify({ ...(await read(twin)), rateLimits }));
  return twin;
}

type PeerRequest = { readonly after?: number; readonly statements?: unknown[] };

function respondAsPeer(path: string, { after = 0, statements = [] }: PeerRequest): object | null {
  switch (path) {
    case '/peer/v1/bearing':
    case '/peer/v1/pull':
      return { statements: [], next: after, end: true };
    case '/peer/v1/offer':
      return { wanted: [] };
    case '/peer/v1/push':
      return { results: statements.map(() => ({ id: '', accepted: true })) };
    default:
      return null;
  }
}

/** Listens at the address that the simulated guardians announced. */
async function servePeers({ config, peers }: SoloFederation): Promise<Server> {
  const nodeKey = config.guardians.find(({ index }) => index === NODE_INDEX)!.signingKey;
  const server = createServer((request, response) => {
    const asked = { path: request.url ?? '', peerHeader: String(request.headers[PEER_HEADER]) };
    const header = parsePeerHeader(asked.peerHeader);
    // They share one address, so only the request's signature tells which of them must sign the response.
    const peer =
      header &&
      peers.find(({ key }) =>
        isSignedPeerRequest({ method: 'POST', path: asked.path, recipientKey: key }, header, nodeKey),
      );
    const respond = (found: object | null): void => {
      const status = found === null ? 404 : 200;
      const body = found ?? { status, title: 'not found', code: 'NOT_FOUND' };
      response.writeHead(status, { 'content-type': 'application/json' });
      response.end(JSON.stringify(peer ? signResponse(asked, { status, body }, peer.signing) : body));
    };
    json(request).then(
      (body) => respond(respondAsPeer(request.url ?? '', body as PeerRequest)),
      () => respond(null),
    );
  });
  // Preparing requests can keep this process busy for longer than the default.
  server.keepAliveTimeout = 0;
  server.listen(Number(new URL(peers[0]!.bundle.announcement.body.urls[0]!).port), '127.0.0.1');
  await once(server, 'listening');
  return server;
}
