// What happens to people without any guardian hearing of it.
import { HOUR } from '../oracle/history.js';
import { command, NO_ARGS } from './command.js';

/** She loses her phone, or her browser evicts the site's data. She still gets her mail. */
export const loseDevice = command({
  name: 'lose-device',
  weight: 1,
  args: NO_ARGS,
  targets: (life) => life.recentOwners.filter(({ device }) => device.holder === 'owner'),
  async run(_, owner) {
    owner.device.holder = 'nobody';
  },
});

/** From now on a thief signs with the owner key. */
export const stealDevice = command({
  name: 'steal-device',
  weight: 5,
  args: NO_ARGS,
  targets: (life) => life.recentOwners.filter(({ device }) => device.holder !== 'thief'),
  async run(_, owner) {
    owner.device.holder = 'thief';
  },
});

/** An hour passes, so that whatever a thief signs next is certainly later. */
export const die = command({
  name: 'die',
  weight: 3,
  args: NO_ARGS,
  targets: (life) => life.recentOwners.filter(({ diedAt }) => diedAt === null && life.reshare === null),
  async run(life, owner) {
    owner.diedAt = Date.now();
    for (const { device } of owner.items) if (device.holder === 'owner') device.holder = 'nobody';
    await life.passUntil(Date.now() + HOUR);
  },
});
