import { audit } from '../invariants/audit.js';
import { command, NO_ARGS } from './command.js';

/** A guardian is offline until it comes back or is replaced, often for months. A reshare that needs it gets it back soon. */
export const goOffline = command({
  name: 'go-offline',
  weight: 4,
  args: NO_ARGS,
  targets: (life) => life.federation.up.filter((guardian) => life.tolerates(guardian)),
  run: (life, guardian) => life.federation.takeOffline(guardian),
});

export const comeBack = command({
  name: 'come-back',
  weight: 6,
  args: NO_ARGS,
  targets: ({ federation, reshare }) => (reshare === null ? federation.guardians.filter(({ isUp }) => !isUp) : []),
  async run(life, guardian) {
    await life.federation.bringBack(guardian);
    await life.federation.untilCaughtUp(guardian);
    await audit(life);
  },
});
