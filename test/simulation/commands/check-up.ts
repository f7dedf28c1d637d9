import { checkUp as runCheckUp, checkUpFully, type CheckUpResult } from '@wardkeep/client/internal';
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
    const checkCount = async ({ backups }: CheckUpResult, mayBeSlow: boolean): Promise<number> => {
      const health = backups.find(({ backupId }) => backupId === item.backupId);
      const healthy = health?.healthy ?? 0;
      const slow = [...(health?.guardians.values() ?? [])].filter((each) => mayBeSlow && each === 'slow').length;
      // A node may repair a payload when a check-up makes it notice the damage.
      if (healthy > (await countIntact()) || (healthy + slow < before && !version.isLost))
        life.fail('check-up', `it counts ${healthy} healthy holders of ${version.name}, but there are ${before}`);
      return slow;
    };
    // An overloaded guardian can miss the quick result, and the apps then wait for him.
    if ((await checkCount(result, true)) > 0) await checkCount(await life.onDevice(item.device, checkUpFully), false);
  },
});
