import { withdrawClaim as sendWithdrawal } from '@wardkeep/client/internal';
import { command, NO_ARGS } from './command.js';

export const withdrawClaim = command({
  name: 'withdraw-claim',
  weight: 2,
  args: NO_ARGS,
  targets: (life) => life.openClaims,
  async run(life, claim) {
    // The client forgets the session key. The audit goes on probing with it, as a thief of the device would.
    const state = await claim.device.store.load();
    await life.onDevice(claim.device, (device) => sendWithdrawal(device));
    await claim.device.store.save(state!);
    claim.isWithdrawn = true;
    await life.settle();
  },
});
