import { checkIn as sendCheckIn } from '@wardkeep/client/internal';
import { command, NO_ARGS } from './command.js';
import { activeItems, actOf } from './owner-key.js';

/** The owner, or a thief, gives a sign of life. */
export const checkIn = command({
  name: 'check-in',
  weight: 5,
  args: NO_ARGS,
  targets: activeItems,
  async run(life, item) {
    const act = actOf(item);
    await life.onDevice(item.device, (device) => sendCheckIn(device, item.backupId!));
    item.owner.checkIns.push(act);
    await life.settle();
  },
});
