import { checkUp as runCheckUp } from '@wardkeep/client/internal';
import { readHoldings } from '../invariants/holdings.js';
import { checkHomeOn } from '../invariants/home.js';
import { checkOwnersView } from '../invariants/truth.js';
import { newestOf } from '../people.js';
import { command, NO_ARGS } from './command.js';
import { deletedAt, heldItems } from './owner-key.js';

/** The owner's check-up has to count exactly the guardians that hold the backup intact. */
export const checkUp = command({
  name: 'check-up',
  weight: 5,
  args: NO_ARGS,
  targets: (life) => heldItems(life).filter((item) => deletedAt(item) === null && !newestOf(item).isErased),
  async run(life, item) {
    const version = newestOf(item);
    const countIntact = async (): Promise<number> => {
      let intact = 0;
      for (const guardian of life.federation.up)
        if ((await readHoldings(life, guardian))(version) === 'intact') intact++;
      return intact;
    };
    const wasResharing = life.reshare !== null;
    const before = await countIntact();
    item.owner.contacts.push(Date.now());
    const result = await life.onDevice(item.device, (device) => runCheckUp(device));
    // During a reshare, guardians answer for different epochs.
    if (wasResharing) return;
    checkOwnersView(life, item, result);
    await checkHomeOn(life, item.device);
    const healthy = result.backups.find(({ backupId }) => backupId === item.backupId)?.healthy ?? 0;
    // A node may repair a payload when a check-up makes it notice the damage.
    if (healthy > (await countIntact()) || (healthy < before && !version.isLost))
      life.fail('check-up', `it counts ${healthy} healthy holders of ${version.name}, but there are ${before}`);
  },
});
