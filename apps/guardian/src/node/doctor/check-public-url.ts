import { ADMIN_API } from '@wardkeep/operator';
import { isNodeUrl, newestAnnouncement, NODE_API, verifyCard } from '@wardkeep/protocol/internal';
import { AnnouncementRepository } from '../../modules/membership/announcement.repository.js';
import type { Database } from '../../platform/database/index.js';
import { readPublicKeys } from '../../platform/keystore/node-key.repository.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { PROCESS_HEADER } from '../../platform/health/process-header.js';
import { codeOf } from '../../platform/system-fault.js';
import { DeadlineError } from '../../platform/tasks/deadline.js';
import type { Setup } from './check-configuration.js';
import { type LiveNode, needsNode, type NodeState } from './check-node.js';
import { checkExpiry } from './check-tls.js';
import { failed, type Finding, NEEDS_CONFIGURATION, ok, warning } from './finding.js';
import { type JsonResponse, requestJson } from './request-json.js';

const ROUTING = "Check the DNS record, and that any proxy forwards every path to the node's public listener.";
const NETWORK =
  'Check the DNS record, firewall, port forwarding and proxy. Some routers do not let a machine reach its own public address: try the URL from outside.';
const CHAIN =
  'Serve the full chain of a certificate from a public authority. For a private one, set NODE_EXTRA_CA_CERTS.';

/** The fault and the remedy for each connection error. */
const FAULTS: readonly (readonly [code: RegExp, fault: string, remedy: string])[] = [
  [/^(ENOTFOUND|EAI_)/, 'has a host name that does not resolve', "Check the DNS record and this machine's resolver."],
  [/^CERT_HAS_EXPIRED$/, 'has an expired certificate', 'Renew it, then reload the proxy or node that serves it.'],
  [/^CERT_NOT_YET_VALID$/, 'has a certificate that is not valid yet', "Check this machine's clock."],
  [/^ERR_TLS_CERT_ALTNAME/, 'has a certificate for another name', 'Get a certificate for this host name.'],
  [/CERT|^UNABLE_TO_/, 'has a certificate that is not trusted', CHAIN],
  [/^(EPROTO$|ERR_SSL_)/, 'fails the TLS handshake', 'Check that a proxy or the node serves TLS on that port.'],
];

interface Target {
  readonly node: NodeState;
  /** This node's signing key, if it could be asked. */
  readonly signingKey: string | undefined;
  /** Only PostgreSQL lets a guardian have several processes. */
  readonly mayHaveOthers: boolean;
  readonly stepMs: number;
}

interface Announced {
  /** The `publicUrl` that the node has read already. A move since then has replaced it. */
  readonly configured: string | null;
  readonly urls: readonly string[] | undefined;
}

/** Reads the node's newest announcement, for when it cannot be asked. */
export async function readAnnounced(reader: Database): Promise<Announced> {
  const all = await new AnnouncementRepository(reader).findAll(await readPublicKeys(reader));
  return {
    configured: await new SettingsRepository(reader).find('announced-url'),
    urls: all.length === 0 ? undefined : all.reduce(newestAnnouncement).body.urls,
  };
}

/** Checks that every URL that the node has announced, or will announce at its next start, leads to this very node. */
export async function checkPublicUrl(
  { file }: Setup,
  node: NodeState,
  stepMs: number,
  announced?: Announced,
): Promise<Finding[]> {
  const card = typeof node === 'string' ? undefined : await findCard(node);
  const known = card?.urls ?? announced?.urls;
  const configured = known !== undefined && file?.publicUrl === announced?.configured ? undefined : file?.publicUrl;
  const given = [configured ?? '', ...(known ?? [])].filter(isNodeUrl);
  const urls = [...new Set(given.map((url) => url.replace(/\/+$/, '')))];
  if (urls.length === 0) return [NEEDS_CONFIGURATION];
  const target = { node, signingKey: card?.signingKey, mayHaveOthers: file?.database === 'postgresql', stepMs };
  return (await Promise.all(urls.map((url) => checkUrl(url, target)))).flat();
}

/** A node without its database has no card to show. The other checks report that, and the process id still identifies it. */
function findCard(node: LiveNode) {
  return node.ask(ADMIN_API.card).then(
    ({ body }) => ADMIN_API.card.response.safeParse(body).data,
    () => undefined,
  );
}

async function checkUrl(url: string, target: Target): Promise<Finding[]> {
  try {
    const live = await requestJson(`${url}${NODE_API.live.path}`, target.stepMs);
    const { valid_from: from, valid_to: to } = live.certificate ?? {};
    const expiry = from === undefined || to === undefined ? null : checkExpiry(`The certificate of ${url}`, from, to);
    return [await identify(url, live, target), ...(expiry === null ? [] : [expiry])];
  } catch (error) {
    const code = error instanceof DeadlineError ? 'timeout' : codeOf(error) || 'no response';
    const [, fault, remedy] = FAULTS.find(([pattern]) => pattern.test(code)) ?? [];
    if (fault !== undefined && remedy !== undefined) return [failed(`${url} ${fault} (${code}).`, remedy)];
    if (typeof target.node === 'string') return [needsNode(target.node, `${url} could not be checked`)];
    return [failed(`${url} cannot be reached from this machine (${code}).`, NETWORK)];
  }
}

async function identify(url: string, live: JsonResponse, target: Target): Promise<Finding> {
  const { node, signingKey, mayHaveOthers, stepMs } = target;
  const processId = live.headers[PROCESS_HEADER];
  const tls = live.certificate === null ? '' : ', with a valid certificate';
  if (typeof node === 'string') {
    if (node === 'stopped' && processId !== undefined && !mayHaveOthers)
      return failed(`Another node responds at ${url}.`, ROUTING);
    return needsNode(node, `${url} responds${tls}. Where it leads was not checked`);
  }
  // A proxy may forward the health checks but not the peers' routes.
  const { status, body } = await requestJson(`${url}${NODE_API.hello.path}`, stepMs);
  const hello = NODE_API.hello.response.safeParse(body).data;
  const isSameProcess = processId !== undefined && processId === node.processId;
  if (isSameProcess && (hello !== undefined || signingKey === undefined)) return ok(`${url} reaches this node${tls}.`);
  if (hello === undefined) return failed(`${url} does not respond as a guardian (status ${status}).`, ROUTING);
  if (signingKey === undefined || findSigner(hello.card) !== signingKey)
    return failed(`${url} reaches another node.`, ROUTING);
  if (processId === undefined) {
    const message = `${url} reaches this guardian, but possibly a copy of it on another machine.`;
    return warning(message, 'Shut down any former machine, and let the proxy pass the X-Wardkeep-Process header.');
  }
  if (mayHaveOthers) return ok(`${url} reaches another process of this guardian${tls}.`);
  return failed(`${url} reaches another copy of this guardian.`, `Shut down the former machine. ${ROUTING}`);
}

function findSigner(card: string): string | null {
  try {
    return verifyCard(card).body.signer.key;
  } catch {
    return null;
  }
}
