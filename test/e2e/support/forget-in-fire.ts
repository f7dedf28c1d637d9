import { type RunningFederation, waitFor } from '../harness/index.js';
import { restoreElsewhere } from './wardkeep.js';

/** Runs `act`, then restores all three nodes from share files made before it. They are left paused. */
export async function forgetInFire({ nodes }: RunningFederation, act: () => Promise<unknown>): Promise<void> {
  for (const node of nodes) await restoreElsewhere(node, `${node.folder}-old`);
  await act();
  for (const node of nodes) await node.stop();
  for (const node of nodes) await node.restoreData(`${node.folder}-old`);
  for (const node of nodes) await node.start();
  for (const node of nodes.slice(0, 2)) {
    await waitFor('its peers', async () => (await node.get('/admin/v1/federation')).putBack.generation !== null);
    await node.post('/admin/v1/node/claim-instance', { formerDestroyed: true });
  }
  for (const node of nodes) await node.untilReady();
}
