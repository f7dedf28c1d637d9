// What happens to people without any guardian hearing of it.
import { command, NO_ARGS } from './command.js';

export const loseDevice = command({
  name: 'lose-device',
  weight: 2,
  args: NO_ARGS,
  targets: (life) => life.recentOwners.filter(({ holder }) => holder === 'owner'),
  async run(_, owner) {
    owner.holder = 'nobody';
  },
});

/** From now on a thief signs with the owner key, also after the owner's death. */
export const stealDevice = command({
  name: 'steal-device',
  weight: 7,
  args: NO_ARGS,
  targets: (life) => life.recentOwners.filter(({ holder }) => holder !== 'thief'),
  async run(_, owner) {
    owner.holder = 'thief';
  },
});

export const die = command({
  name: 'die',
  weight: 5,
  args: NO_ARGS,
  targets: (life) => life.recentOwners.filter(({ diedAt }) => diedAt === null),
  async run(life, owner) {
    owner.diedAt = Date.now();
    if (owner.holder === 'owner') owner.holder = 'nobody';
    await life.settle();
  },
});
