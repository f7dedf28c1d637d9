import { RefusedError, veto as sendVeto } from '@wardkeep/client/internal';
import * as fc from 'fast-check';
import type { Life } from '../life.js';
import { claimedItems, type RealClaim, type RealItem, THIEF } from '../people.js';
import { command } from './command.js';
import { interrupt } from './interrupt.js';
import { activeItems, actOf } from './owner-key.js';
import { willsLeftTo } from '../invariants/wills.js';

const itemsToDefend = (life: Life, claim: RealClaim): RealItem[] =>
  activeItems(life).filter(
    (item) =>
      [...claimedItems(claim), ...willsLeftTo(claim)].includes(item) &&
      claim.claimant !== (item.device.holder === 'owner' ? claim.owner.name : THIEF) &&
      claim.device !== item.device &&
      claim.vetoes.every(({ key }) => key !== item.device.key),
  );

/** The owner stops somebody else's claim, or a thief any but his own. The veto names one item, and may reach only one guardian. */
export const veto = command({
  name: 'veto',
  weight: 14,
  args: fc.record({ pick: fc.nat(2), isCut: fc.constantFrom(false, false, false, true) }),
  targets: (life) => life.liveClaims.filter((claim) => itemsToDefend(life, claim).length > 0),
  async run(life, claim, { pick, isCut }) {
    const items = itemsToDefend(life, claim);
    const item = items[pick % items.length]!;
    const act = actOf(item);
    const send = () =>
      life.onDevice(item.device, (device) => sendVeto(device, { claimId: claim.claimId, backupId: item.backupId! }));
    // A device that has missed a reshare knows only founders for certain.
    const reached = life
      .holdersOf(item.versions.at(-1)!)
      .filter((each) => life.federation.founders.includes(each))
      .slice(0, 1);
    try {
      await (isCut && life.isQuiet && reached.length > 0
        ? interrupt(life, { path: '/v1/statements', reached }, send)
        : send());
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error;
      return life.fail('liveness', `the veto of ${claim.name} fails with ${error.code} (promise 3)`);
    }
    claim.vetoes.push(act);
    await life.settle();
  },
});
