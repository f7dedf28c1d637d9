import { type GuardianNode, waitFor } from '../../e2e/harness/index.js';

/** A node's first monthly scrub would otherwise begin a minute after its start, and take a fifth of a core from a measurement. */
export async function finishFirstScrub(node: GuardianNode): Promise<void> {
  await node.post('/admin/v1/backup-health/scrub');
  await waitFor('the scrub', async () => (await node.get('/admin/v1/backup-health')).scrub?.finishedAt);
}
