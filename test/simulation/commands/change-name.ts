import { endNameChange, listNameChanges, startNameChange } from '@wardkeep/client/internal';
import { hasWill, enrolledNameOf } from '../people.js';
import { command } from './command.js';
import { activeItems, canRenew, enrolVersion, TERMS } from './owner-key.js';

/** The owner takes a new surname and renews every item. For scripts: the oracle knows one name at a time. */
export const changeNameTo = (rename: (surname: string) => string) =>
  command({
    name: 'change-name',
    weight: 0,
    args: TERMS,
    targets: (life) =>
      life.owners.filter(({ items, device }) =>
        items.every((item) => item.device === device && activeItems(life).includes(item) && canRenew(life, item)),
      ),
    async run(life, owner, terms) {
      owner.surname = rename(enrolledNameOf(owner).surname);
      const identity = enrolledNameOf(owner);
      const backupIds = owner.items.map(({ backupId }) => backupId!);
      await life.onDevice(owner.device, (device) => startNameChange(device, { identity, backupIds }));
      for (const [at, item] of owner.items.entries()) {
        const executors = item.policies.at(-1)!.will?.executors ?? [];
        await enrolVersion(life, item, { ...terms, executors }, hasWill(item));
        const [change] = await life.onDevice(owner.device, listNameChanges);
        if (change?.renewed.length !== at + 1)
          life.fail('status', `the device does not list ${item.name} under her new name`);
      }
      await life.onDevice(owner.device, (device) => endNameChange(device, identity));
    },
  });

export const changeName = changeNameTo((surname) => `${surname} Berg`);
