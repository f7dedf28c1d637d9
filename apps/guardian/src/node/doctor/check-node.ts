import { createServer } from 'node:net';
import { join } from 'node:path';
import { CONDITIONS } from '@wardkeep/operator';
import { NODE_API } from '@wardkeep/protocol/internal';
import { CONSOLE_SOCKET } from '../../platform/config/node-config.js';
import { PROCESS_HEADER } from '../../platform/health/process-header.js';
import { listen } from '../../platform/http/listen.js';
import { codeOf } from '../../platform/system-fault.js';
import { withDeadline } from '../../platform/tasks/deadline.js';
import { LISTENERS, type Setup } from './check-configuration.js';
import { failed, failedWith, type Finding, ok, skipped } from './finding.js';
import { type JsonResponse, requestJson } from './request-json.js';

/** The node that responds on the folder's console socket. */
export interface LiveNode {
  /** From the header that tells this process from a copy of the node. */
  readonly processId: string | undefined;
  readonly isSealed: boolean;
  /** Whether the node can read and write its database; undefined if it has not said. */
  readonly hasDatabase: boolean | undefined;
  ask(route: { readonly method: 'GET' | 'POST'; readonly path: string }, limitMs?: number): Promise<JsonResponse>;
}

/** `unknown`: the console socket cannot be used, so a node may be running. */
export type NodeState = LiveNode | 'stopped' | 'unknown';

const readiness = NODE_API.ready.response.pick({ checks: true });
const NO_LISTENER = new Set(['ENOENT', 'ENOTDIR', 'ECONNREFUSED']);
const READ_LOG = "Read the node's log. If it hangs, restart it.";

/** Finds out whether the node runs and is ready. It never takes the folder lock, which would keep the node from starting. */
export async function checkNode(setup: Setup, stepMs: number): Promise<{ node: NodeState; findings: Finding[] }> {
  const socketPath = join(setup.folder, CONSOLE_SOCKET);
  const ask: LiveNode['ask'] = ({ method, path }, limitMs = stepMs) =>
    requestJson(`http://localhost${path}`, limitMs, { socketPath, method });
  let processId: string | undefined;
  try {
    processId = (await ask(NODE_API.live)).headers[PROCESS_HEADER]?.toString();
  } catch (error) {
    const code = codeOf(error);
    if (NO_LISTENER.has(code)) return { node: 'stopped', findings: await checkStopped(setup, stepMs) };
    const remedy = code === 'EACCES' ? "Run doctor as the node's user." : READ_LOG;
    const message = `The node's console socket does not respond (${code || 'timeout'}).`;
    return { node: 'unknown', findings: [failed(message, remedy)] };
  }
  try {
    const { checks } = readiness.parse((await ask(NODE_API.ready)).body);
    const node = { processId, isSealed: checks.unsealed === false, hasDatabase: checks.database, ask };
    return { node, findings: [describeReadiness(checks)] };
  } catch {
    const message = 'The node is running, but does not report whether it is ready.';
    const node = { processId, isSealed: false, hasDatabase: undefined, ask };
    return { node, findings: [failed(message, `Check the database. ${READ_LOG}`)] };
  }
}

function describeReadiness(checks: Readonly<Record<string, boolean>>): Finding {
  if (checks.unsealed === false)
    return {
      ...failed('The node is running, but sealed.', CONDITIONS['node-sealed'].remedy),
      condition: 'node-sealed',
    };
  if (checks.restored === false)
    return failed('The node is restoring a share file.', 'Run doctor again once the restore has ended.');
  if (checks.running === false) return failed('The node is shutting down.', 'Start it again once it has stopped.');
  if (checks.database === false)
    return failed('The node is running, but cannot use its database.', "See the database check and the node's log.");
  if (Object.values(checks).every(Boolean)) return ok('The node is running and ready.');
  return failed(
    'The node is running, but not ready to vote or release shares.',
    'Run "wardkeep guardian status" for the reason. After a start, a node waits to hear from its peers.',
  );
}

async function checkStopped({ file }: Setup, stepMs: number): Promise<Finding[]> {
  const findings = [
    failed(
      'No node is running in this folder, or it is still starting.',
      'Fix any other problem in this report, then start the node and read its log.',
    ),
  ];
  for (const name of LISTENERS) {
    const where = file?.[name];
    if (where !== undefined) findings.push(...(await checkAddress(name, where, stepMs)));
  }
  return findings;
}

/** Binds the address for a moment, which is the only way to learn whether the node could. */
async function checkAddress(name: string, where: { host: string; port: number }, stepMs: number): Promise<Finding[]> {
  const server = createServer((socket) => socket.destroy());
  try {
    await withDeadline(listen(server, name, where), stepMs);
    return [];
  } catch (error) {
    if (codeOf(error) === 'ACCESS_DENIED') {
      const message = `Port ${where.port} was not checked, because this user may not bind it.`;
      return [skipped(message, 'Check that the service has CAP_NET_BIND_SERVICE.')];
    }
    const remedy =
      codeOf(error) === 'PORT_IN_USE'
        ? `Stop that program (ss -ltnp 'sport = :${where.port}' names it), or change ${name}.port in node.json.`
        : `Set ${name}.host in node.json to an address of this machine; it is ${where.host}.`;
    return [failedWith(error, remedy)];
  } finally {
    await new Promise((resolve) => server.close(resolve));
  }
}

/** The result of a check that needs a running node. */
export function needsNode(node: 'stopped' | 'unknown', what = 'Not checked'): Finding {
  const why = node === 'stopped' ? 'is not running' : 'does not respond';
  return skipped(`${what}, because the node ${why}.`, 'Run doctor again once the node is running.');
}
