// What happens to people without any guardian hearing of it.
import type { Life } from '../life.js';
import { HOUR } from '../oracle/history.js';
import type { Owner } from '../people.js';
import { command, NO_ARGS } from './command.js';

const living = (life: Life): Owner[] => life.recentOwners.filter(({ diedAt }) => diedAt === null);

/** She loses her phone, or her browser evicts the site's data. She still gets her mail. */
export const loseDevice = command({
  name: 'lose-device',
  weight: 1,
  args: NO_ARGS,
  targets: (life) => living(life).filter(({ device }) => device.holder === 'owner'),
  async run(_, owner) {
    owner.device.holder = 'nobody';
    owner.device.lostAt = Date.now();
  },
});

/** From now on a thief signs with the owner key, until her death. */
export const stealDevice = command({
  name: 'steal-device',
  weight: 5,
  args: NO_ARGS,
  targets: (life) => living(life).filter(({ device }) => device.holder !== 'thief'),
  async run(_, owner) {
    owner.device.holder = 'thief';
    owner.device.lostAt ??= Date.now();
  },
});

/** An hour passes, so that whatever her key has signed is certainly earlier than the next claim. */
export const die = command({
  name: 'die',
  weight: 3,
  args: NO_ARGS,
  targets: (life) => (life.reshare === null ? living(life) : []),
  async run(life, owner) {
    owner.diedAt = Date.now();
    await life.passUntil(Date.now() + HOUR);
  },
});
