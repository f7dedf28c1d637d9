import { deleteBackup } from '@wardkeep/client/internal';
import { command, NO_ARGS } from './command.js';
import { activeItems, actOf } from './owner-key.js';

/** The owner, or a thief, deletes the backup. */
export const remove = command({
  name: 'delete',
  weight: 4,
  args: NO_ARGS,
  targets: activeItems,
  async run(life, item) {
    const act = actOf(item);
    await life.onDevice(item.device, (device) => deleteBackup(device, item.backupId!));
    item.deletions.push(act);
    await life.settle();
  },
});
