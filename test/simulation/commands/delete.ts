import { deleteBackup } from '@wardkeep/client/internal';
import { command, NO_ARGS } from './command.js';
import { activeOwners, actOf } from './owner-key.js';

/** The owner, or a thief, deletes the backup. */
export const remove = command({
  name: 'delete',
  weight: 4,
  args: NO_ARGS,
  targets: activeOwners,
  async run(life, owner) {
    const act = actOf(owner);
    await life.onDevice(owner.device, (device) => deleteBackup(device, owner.backupId!));
    owner.deletions.push(act);
    await life.settle();
  },
});
