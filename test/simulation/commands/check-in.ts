import { checkIn as sendCheckIn } from '@wardkeep/client/internal';
import { command, NO_ARGS } from './command.js';
import { activeOwners, actOf } from './owner-key.js';

/** The owner, or a thief, gives a sign of life. */
export const checkIn = command({
  name: 'check-in',
  weight: 5,
  args: NO_ARGS,
  targets: activeOwners,
  async run(life, owner) {
    const act = actOf(owner);
    await life.onDevice(owner.device, (device) => sendCheckIn(device, owner.backupId!));
    owner.checkIns.push(act);
    await life.settle();
  },
});
