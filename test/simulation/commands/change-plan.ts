import { changePolicy, RefusedError } from '@wardkeep/client/internal';
import { hasWill, newestOf } from '../people.js';
import { command } from './command.js';
import { activeItems, draftPolicy, TERMS } from './owner-key.js';

/** The owner, or a thief, signs other conditions and another address for notices. */
export const changePlan = command({
  name: 'change-plan',
  weight: 10,
  args: TERMS,
  targets: activeItems,
  async run(life, item, terms) {
    const { policy, paths, plan } = await draftPolicy(life, item, terms, hasWill(item));
    try {
      await life.onDevice(item.device, (device) => changePolicy(device, { backupId: item.backupId!, paths, plan }));
    } catch (error) {
      const isUnopened = item.form === 'will' && newestOf(item).key !== item.device.key;
      if (!isUnopened || !(error instanceof RefusedError) || error.code !== 'WILL_NOT_RENEWED') throw error;
      item.owner.contacts.push(Date.now());
      return life.record('loosening-refused', item.name);
    }
    item.policies.push(policy);
    await life.settle();
  },
});
