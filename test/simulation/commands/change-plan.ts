import { changePolicy } from '@wardkeep/client/internal';
import { hasWill } from '../people.js';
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
    await life.onDevice(item.device, (device) => changePolicy(device, { backupId: item.backupId!, paths, plan }));
    item.policies.push(policy);
    await life.settle();
  },
});
