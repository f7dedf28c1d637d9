import { checkUp as runCheckUp } from '@wardkeep/client/internal';
import { readHoldings } from '../invariants/holdings.js';
import { newestOf } from '../people.js';
import { command, NO_ARGS } from './command.js';
import { deletedAt, keyHolders } from './owner-key.js';

/** The owner's check-up has to count exactly the guardians that hold the backup intact. */
export const checkUp = command({
  name: 'check-up',
  weight: 3,
  args: NO_ARGS,
  targets: (life) => keyHolders(life).filter((owner) => deletedAt(owner) === null && !newestOf(owner).isErased),
  async run(life, owner) {
    const version = newestOf(owner);
    const countIntact = async (): Promise<number> => {
      let intact = 0;
      for (const guardian of life.federation.up)
        if ((await readHoldings(life, guardian))(version) === 'intact') intact++;
      return intact;
    };
    const wasResharing = life.reshare !== null;
    const before = await countIntact();
    const { backups } = await life.onDevice(owner.device, (device) => runCheckUp(device));
    // During a reshare, guardians answer for different epochs.
    if (wasResharing) return;
    const healthy = backups.find(({ backupId }) => backupId === owner.backupId)?.healthy ?? 0;
    // A node may repair a payload when a check-up makes it notice the damage.
    if (healthy > (await countIntact()) || (healthy < before && !version.isLost))
      life.fail('check-up', `it counts ${healthy} healthy holders of ${version.name}, but there are ${before}`);
  },
});
