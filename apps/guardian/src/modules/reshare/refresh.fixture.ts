// What operators do to have running nodes go over into their next epoch.
import type { ReshareView } from '@wardkeep/operator';
import { SystemClock } from '../../platform/clock/clock.js';
import { eventually, type FederationNode } from '../../testing/test-federation.js';

export type Nodes = [FederationNode, ...FederationNode[]];

/** Goes on by itself, and can be put forward. */
export class ShiftedClock extends SystemClock {
  /** Milliseconds. */
  shift = 0;

  override now(): number {
    return super.now() + this.shift;
  }
}

/** The newest reshare as a node shows it. */
export const newestReshareOn = async (node: FederationNode): Promise<ReshareView | undefined> =>
  (await node.admin<{ reshares: ReshareView[] }>('GET', '/reshares')).reshares[0];

/** Has the first of some guardians propose new keys for the same ones, and the others agree. */
export async function refresh([first, ...others]: readonly FederationNode[]): Promise<string> {
  const { reshareId } = await first!.admin<ReshareView>('POST', '/reshares', { reason: 'routine' });
  for (const node of others) {
    await eventually(async () => (await newestReshareOn(node))?.reshareId === reshareId);
    await node.admin('POST', '/reshares/agree', { reshareId });
  }
  return reshareId;
}
