import { changePolicy } from '@wardkeep/client/internal';
import { command } from './command.js';
import { activeOwners, draftPolicy, hasWill, TERMS } from './owner-key.js';

/** The owner, or a thief, signs other conditions and another address for notices. */
export const changePlan = command({
  name: 'change-plan',
  weight: 10,
  args: TERMS,
  targets: activeOwners,
  async run(life, owner, terms) {
    const { policy, paths, plan } = await draftPolicy(life, owner, terms, hasWill(owner));
    await life.onDevice(owner.device, (device) => changePolicy(device, { backupId: owner.backupId!, paths, plan }));
    owner.policies.push(policy);
    await life.settle();
  },
});
