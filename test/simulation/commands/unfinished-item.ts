// A new item is cut off, and the owner's app starts again after her life has moved on.
import { finishEnrolments } from '@wardkeep/client/internal';
import * as fc from 'fast-check';
import { command, NO_ARGS } from './command.js';
import { newItem } from './enrol.js';
import { interrupt } from './interrupt.js';
import { draftVersion, TERMS } from './owner-key.js';

/** One step of the enrolment reaches no guardian, so the oracle never learns of the item. */
export const failItem = command({
  name: 'fail-item',
  weight: 0,
  args: fc.record({ terms: TERMS, step: fc.constantFrom('stage', 'commit') }),
  targets: (life) => life.recentOwners,
  async run(life, owner, { terms, step }) {
    const { send } = await draftVersion(life, newItem(owner, 'usual'), terms, true);
    owner.contacts.push(Date.now());
    await interrupt(life, { path: `/v1/enrolments/${step}`, reached: [] }, send);
  },
});

/** Starting the app leaves nothing to an heir whom she has removed since (promise 1). */
export const startAppAfterRemoval = command({
  name: 'start-app-after-removal',
  weight: 0,
  args: NO_ARGS,
  targets: (life) => life.recentOwners,
  async run(life, owner) {
    owner.contacts.push(Date.now());
    const statuses = (await life.onDevice(owner.device, finishEnrolments)).map(({ status }) => status);
    if (statuses.length === 0 || statuses.some((status) => status !== 'needs-owner'))
      life.fail('status', `her unfinished items are ${JSON.stringify(statuses)}`);
    await life.settle();
  },
});
