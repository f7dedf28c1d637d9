import { systemClock, type ClientContext } from '@wardkeep/client/internal';
import { queryNode } from '../../../faults/corrupt-guardian.js';
import { waitFor, type Answer, type RunningFederation } from '../../harness/index.js';

/** Stretches a client's one-second grace period to half a minute. */
const SLOWDOWN = 30;

/** Waits until all running guardians have the same shared statements, and have appended them to their logs. */
export async function untilReplicated({ nodes }: RunningFederation): Promise<void> {
  const sql = 'SELECT id, log_index FROM statements WHERE shared = 1 ORDER BY id';
  await waitFor('all guardians to have the same statements', async () => {
    const tables = await Promise.all(nodes.filter(({ isUp }) => isUp).map((node) => queryNode(node, sql)));
    const isLogged = tables.flat().every(({ log_index: index }) => index !== null);
    return isLogged && new Set(tables.map((rows) => rows.map(({ id }) => id).join())).size === 1;
  });
}

/** Creates an invite and waits until every guardian knows it. Until then an enrolment fails with INVITE_UNKNOWN. */
export async function replicatedInvite(
  federation: RunningFederation,
  choices?: Parameters<RunningFederation['createInvite']>[0],
): ReturnType<RunningFederation['createInvite']> {
  const invite = await federation.createInvite(choices);
  for (const node of federation.nodes) {
    await waitFor(`${node.name} to know the invite`, async () => {
      const { invites } = await node.get('/admin/v1/invites');
      return invites.some(({ inviteId }: Answer) => inviteId === invite.inviteId);
    });
  }
  return invite;
}

/**
 * The same device with longer timers, so that it neither skips a slow guardian nor asks another in its place. For tests that assert
 * the outcome of particular guardians, all of which respond.
 */
export function withLongTimeouts(device: ClientContext): ClientContext {
  return { ...device, clock: { ...device.clock, sleep: (ms, signal) => systemClock.sleep(ms * SLOWDOWN, signal) } };
}
