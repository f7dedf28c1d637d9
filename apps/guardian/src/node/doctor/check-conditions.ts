import { statfs } from 'node:fs/promises';
import { ADMIN_API, type ConditionView } from '@wardkeep/operator';
import type { Setup } from './check-configuration.js';
import { needsNode, type NodeState } from './check-node.js';
import { conditionFinding, failed, type Finding, formatTime, ok, skipped } from './finding.js';

const GIB = 1024 ** 3;

/** Reports the health conditions that are raised, and those whose cause has only just appeared. */
export async function checkConditions(setup: Setup, node: NodeState): Promise<Finding[]> {
  if (typeof node === 'string')
    return [...(await checkDisk(setup)), needsNode(node, 'Peers and backups were not checked')];
  const route = ADMIN_API.conditions;
  const { status, body } = await node.ask(route);
  const conditions = route.response.safeParse(body).data;
  if (conditions === undefined)
    return [
      failed(`The node cannot list its conditions (status ${status}).`, "Check the database and the node's log."),
    ];
  // The node check reports the seal.
  const findings = [...conditions.raised, ...conditions.pending].filter(({ id }) => id !== 'node-sealed').map(describe);
  if (node.isSealed) {
    const message = 'A sealed node does not check its peers or backups, so their conditions may be out of date.';
    return [...findings, skipped(message, 'Unseal the node, and run doctor again.')];
  }
  return findings.length > 0 ? findings : [ok(`No health condition as of ${formatTime(conditions.checkedAt)}.`)];
}

function describe({ id, detail, since, isClearing }: ConditionView): Finding {
  if (!isClearing) return conditionFinding(id, `${detail} Since ${formatTime(since)}.`);
  return { ...ok(`The cause of ${id} is gone, and the condition is about to clear.`), condition: id };
}

/** A full disk can be the reason why the node is not running. */
async function checkDisk({ folder, file }: Setup): Promise<Finding[]> {
  if (file?.freeBytesFloor === undefined || file.database === 'postgresql') return [];
  const { bavail, bsize } = await statfs(folder);
  const free = bavail * bsize;
  if (free >= file.freeBytesFloor + GIB) return [];
  return [conditionFinding('disk-space', `${Math.floor(free / 1024 ** 2)} MiB are free.`)];
}
