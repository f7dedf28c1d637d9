import { withdrawClaim as sendWithdrawal } from '@wardkeep/client/internal';
import { command, NO_ARGS } from './command.js';

export const withdrawClaim = command({
  name: 'withdraw-claim',
  weight: 2,
  args: NO_ARGS,
  targets: (life) => life.openClaims,
  async run(life, claim) {
    await life.onDevice(claim.device, (device) => sendWithdrawal(device));
    claim.isWithdrawn = true;
    await life.settle();
  },
});
