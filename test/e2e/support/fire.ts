/** The steps of docs/operations/fire.md, at the console. */
import { rm } from 'node:fs/promises';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { type Answer, type GuardianNode, waitFor } from '../harness/index.js';
import { mustSucceed } from './wardkeep.js';

let files = 0;

export const statusOf = (node: GuardianNode): Promise<Answer> => node.get('/admin/v1/federation');

/** @returns The arguments with which `guardian restore` reads the file. */
export async function saveShareFile({ folder }: GuardianNode): Promise<readonly string[]> {
  const file = `${folder}-${String(++files)}.wkshare`;
  await mustSucceed('guardian', 'backup', '--dir', folder, '--out', file, '--unencrypted');
  return [file, '--unencrypted'];
}

/** Ends nodes, and erases their disks. */
export async function destroy(nodes: readonly GuardianNode[]): Promise<void> {
  await Promise.all(nodes.map((node) => (node.plan.inProcess === true ? node.stop() : node.kill9())));
  for (const { folder } of nodes) await rm(folder, { recursive: true });
}

/** Restores a destroyed node and starts it, at a new address unless a port is given. */
export async function rebuild(node: GuardianNode, source: readonly string[], port?: number): Promise<void> {
  const publicPort = port ?? (await findFreePort());
  node.plan = { ...node.plan, publicPort, url: `http://127.0.0.1:${String(publicPort)}` };
  const ports = ['--public-port', String(publicPort), '--admin-port', String(node.plan.adminPort)];
  await mustSucceed('guardian', 'restore', ...source, '--dir', node.folder, '--url', node.url, ...ports);
  await node.start();
}

export const findPeer = (node: GuardianNode, { url }: GuardianNode): Promise<Answer> =>
  mustSucceed('guardian', 'find-peer', url, '--dir', node.folder);

/** Everyone enters the first one's address. Then they declare, until their nodes are ready. */
export async function reunite(nodes: readonly GuardianNode[]): Promise<void> {
  for (const node of nodes.slice(1)) await findPeer(node, nodes[0]!);
  for (const node of nodes)
    await waitFor(`${node.name} to ask for a declaration`, async () => (await statusOf(node)).putBack.needsDeclaration);
  const { approvalThreshold } = (await statusOf(nodes[0]!)).config;
  // Those acknowledge the others in the usual way.
  for (const { folder } of nodes.slice(0, approvalThreshold))
    await mustSucceed('guardian', 'claim-instance', '--former-destroyed', '--dir', folder);
  for (const node of nodes) await node.untilReady();
}
