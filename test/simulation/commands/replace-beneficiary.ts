import { changePolicyChecked, previewBeneficiaryChange } from '@wardkeep/client/internal';
import * as fc from 'fast-check';
import { EXECUTORS, hasWill, heirsAddressOf, identityOf } from '../people.js';
import { chooseIfAsked } from './choose.js';
import { command, NO_ARGS } from './command.js';
import { activeItems, actOf } from './owner-key.js';

/** The owner names one person in place of the others. For scripts: random lives do this through `changePlan`. */
export const replaceBeneficiary = command({
  name: 'replace-beneficiary',
  weight: 0,
  args: fc.record({ heir: fc.constantFrom<string>(...EXECUTORS) }),
  targets: (life) => activeItems(life).filter(hasWill),
  async run(life, item, { heir }) {
    await chooseIfAsked(life, item, actOf(item));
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

/** The owner removes everybody whom she has named. That needs no renewal, and so no more than q guardians (promise 8). */
export const removeBeneficiaries = command({
  name: 'remove-beneficiaries',
  weight: 3,
  args: NO_ARGS,
  targets: (life) =>
    activeItems(life).filter(({ policies, device }) => {
      const { will, mail } = policies.at(-1)!;
      return device.holder === 'owner' && mail !== null && (will?.executors.length ?? 0) > 0;
    }),
  async run(life, item) {
    await chooseIfAsked(life, item, actOf(item));
    const before = item.policies.at(-1)!;
    if (before.will === null || before.will.executors.length === 0) return;
    const will = { ...before.will, executors: [], namesNobody: true, together: 1, guardian: null };
    const policy = { ...before, ...actOf(item), will };
    const remove = before.will.executors.map((name) => identityOf(name));
    await life.onDevice(item.device, async (device) => {
      const { change, consent } = await previewBeneficiaryChange(device, { backupId: item.backupId!, remove });
      await changePolicyChecked(device, { ...change, consent });
    });
    item.policies.push(policy);
    await life.settle();
  },
});
