import { changePolicyChecked, previewBeneficiaryChange } from '@wardkeep/client/internal';
import fc from 'fast-check';
import { EXECUTORS, hasWill, heirsAddressOf, identityOf } from '../people.js';
import { command } from './command.js';
import { activeItems, actOf } from './owner-key.js';

/** The owner names one person in place of the others. For scripts: random lives do this through `changePlan`. */
export const replaceBeneficiary = command({
  name: 'replace-beneficiary',
  weight: 0,
  args: fc.record({ heir: fc.constantFrom<string>(...EXECUTORS) }),
  targets: (life) => activeItems(life).filter(hasWill),
  async run(life, item, { heir }) {
    const before = item.policies.at(-1)!;
    const policy = { ...before, ...actOf(item), will: { ...before.will!, executors: [heir] } };
    const add = [{ identity: identityOf(heir), mail: heirsAddressOf(item) }];
    const remove = before.will!.executors.map((name) => identityOf(name));
    await life.onDevice(item.device, async (device) => {
      const { change, consent } = await previewBeneficiaryChange(device, { backupId: item.backupId!, add, remove });
      await changePolicyChecked(device, { ...change, consent });
      const { executors } = change.plan;
      item.owner.executors = [
        ...item.owner.executors.filter(({ identity }) => identity.givenNames !== heir),
        ...executors,
      ];
    });
    item.policies.push(policy);
    await life.settle();
  },
});
