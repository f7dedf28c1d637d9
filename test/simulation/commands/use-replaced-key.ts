import { ClientError, deleteBackup } from '@wardkeep/client/internal';
import { command, NO_ARGS } from './command.js';

/** A thief tries to delete a backup with a key that a recovery has replaced. The oracle records nothing, so it must have no effect. */
export const useReplacedKey = command({
  name: 'use-replaced-key',
  weight: 2,
  args: NO_ARGS,
  targets: (life) => life.items.filter(({ owner, replacedDevice }) => owner.diedAt === null && replacedDevice !== null),
  async run(life, item) {
    try {
      await life.onDevice(item.replacedDevice!, (device) => deleteBackup(device, item.backupId!));
    } catch (error) {
      if (error instanceof ClientError) return life.settle();
      throw error;
    }
    life.fail('safety', `a quorum accepted a deletion by a replaced key of ${item.name}`);
  },
});
