import { audit } from '../invariants/audit.js';
import { command, NO_ARGS } from './command.js';

/** A node is killed, in the middle of a reshare too, and restarts at once. */
export const crash = command({
  name: 'crash',
  weight: 3,
  args: NO_ARGS,
  targets: ({ federation, reshare }) => [...(reshare?.plan.joining ?? []), ...federation.up],
  async run(life, guardian) {
    await guardian.kill();
    await guardian.start();
    await (life.reshare === null ? life.federation.untilReady(guardian) : life.settle());
    await audit(life);
  },
});
