// The background work on copies and reports, run at once on in-process nodes.
import type { SurvivalResponse } from '@wardkeep/operator';
import type { FederationNode } from '../../../testing/test-federation.js';
import { conditionsOf } from '../../monitoring/conditions/conditions.fixture.js';
import { PullService } from '../../replication/pull.service.js';
import { indexOf } from '../../reshare/lifetime.fixture.js';
import { CopiesWorker } from '../copies/copies.worker.js';
import { SurvivalWorker } from './survival.worker.js';

export const survivalOf = (node: FederationNode): Promise<SurvivalResponse> => node.admin('GET', '/survival');

/** A condition whose cause is present, whether or not it is raised yet. */
export async function findCause(node: FederationNode, id: string) {
  const { raised, pending } = await conditionsOf(node);
  return [...raised, ...pending].find((each) => each.id === id && !each.isClearing);
}

/** Lets the nodes send the copies that are due, hear each other's reports, and act on them. */
export async function exchange(nodes: readonly FederationNode[]): Promise<void> {
  for (const node of nodes) {
    await node.get(CopiesWorker).work();
    await node.get(SurvivalWorker).work();
    await node.get(CopiesWorker).work();
  }
  for (const node of nodes) {
    for (const peer of nodes) if (peer !== node) await node.get(PullService).pull(await indexOf(peer));
    await node.get(SurvivalWorker).work();
  }
}
