import { veto as sendVeto } from '@wardkeep/client/internal';
import { checkReleases } from '../invariants/releases.js';
import { THIEF } from '../people.js';
import { command, NO_ARGS } from './command.js';
import { activeOwners, actOf } from './owner-key.js';

/** The owner stops somebody else's claim, or a thief stops any claim but his own. */
export const veto = command({
  name: 'veto',
  weight: 14,
  args: NO_ARGS,
  targets: (life) =>
    life.openClaims.filter(
      ({ owner, claimant, vetoes }) =>
        activeOwners(life).includes(owner) &&
        claimant !== (owner.holder === 'owner' ? owner.name : THIEF) &&
        vetoes.every(({ key }) => key !== owner.key.key),
    ),
  async run(life, claim) {
    const { owner, claimId } = claim;
    const act = actOf(owner);
    await life.onDevice(owner.device, (device) => sendVeto(device, { claimId, backupId: owner.backupId! }));
    claim.vetoes.push(act);
    await life.settle();
    await checkReleases(life, claim);
  },
});
