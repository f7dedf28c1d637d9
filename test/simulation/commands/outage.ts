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

/** A guardian runs on, cut off from peers and owners, until it comes back. Probes still reach it, and it must not act on old news. */
export const partition = command({
  name: 'partition',
  weight: 2,
  args: NO_ARGS,
  targets: (life) => (life.reshare === null ? goOffline.targets(life, {}) : []),
  async run(life, guardian) {
    guardian.isCutOff = true;
    guardian.downSince = Date.now();
    await life.passUntil(Date.now() + 60_000);
  },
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
