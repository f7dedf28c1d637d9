/** Takes a trial's guardians through a fire, with the commands that real guardians use. */
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { CliError } from '../command/cli-error.js';
import { runNodeProgram } from '../node/guardian-program.js';
import { until, type DevFederation } from './dev-federation.js';
import type { DevNode } from './dev-node.js';

const copyOf = ({ plan }: DevNode): string => `${plan.folder}.wkshare`;

export async function saveCopies({ nodes }: DevFederation): Promise<void> {
  for (const node of nodes) {
    // The command replaces no file.
    await runNodeProgram(['backup', '--dir', node.plan.folder, '--out', `${copyOf(node)}.new`]);
    await rename(`${copyOf(node)}.new`, copyOf(node));
  }
}

/** @throws CliError USAGE before {@link saveCopies} */
export async function restoreCopies(federation: DevFederation): Promise<void> {
  const { nodes, plan } = federation;
  if (!nodes.map(copyOf).every(existsSync)) throw new CliError('USAGE', 'there are no copies: save some first');
  await federation.stop();
  for (const node of nodes) {
    await rm(node.plan.folder, { recursive: true, maxRetries: 5 });
    await runNodeProgram(['restore', '--file', copyOf(node), ...node.placeOptions]);
  }
  await federation.start();
  // No guardian is left to acknowledge the others, so enough of them declare that their former machines are destroyed.
  for (const { console, plan: own } of nodes.slice(0, plan.approvalThreshold)) {
    await until(
      `${own.name} to ask the others`,
      async () => (await console.send('federation')).putBack?.generation ?? null,
    );
    await console.send('claimInstance', { body: { formerDestroyed: true } });
  }
  await federation.untilReady(nodes);
}
