/** Wallets, and the steps of protecting and restoring them with three guardians. */
import { expect } from '@jest/globals';
import {
  checkWallets,
  protectWallet,
  restoreWallet,
  type ClientContext,
  type ProtectWalletRequest,
  type RestoreWalletRequest,
  type WalletRestore,
} from '@wardkeep/client/internal';
import { encodeBech32m, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  encodeFedimintWallet,
  FEDIMINT_WALLET_KIND,
  type FedimintWallet,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import { drop, withFaults, type Fault } from '@wardkeep/testing';
import type { RunningFederation } from '../../harness/index.js';
import { approveOn, newIdentity, untilApproved, type SharedTime } from './index.js';

export const DAY = 86_400_000;
export const INVITES = [1, 2, 3].map((byte) => encodeBech32m('fed1', new Uint8Array(40).fill(byte))).sort();
export const [app, memorable] = ['Harbour', 'the blue boat at Arosa'];
export const mnemonic = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
export const walletWith = (count: number): FedimintWallet => ({
  mnemonic,
  invites: INVITES.slice(0, count),
  app,
  walletNumber: 0,
});
export const [ONE, TWO, THREE] = [walletWith(1), walletWith(2), walletWith(3)];
export const [STAGE, COMMIT] = ['/v1/enrolments/stage', '/v1/enrolments/commit'];
export const OFFLINE = drop(() => true);

export const faulty = (device: ClientContext, fault: Fault) => ({
  ...device,
  transport: withFaults(device.transport, fault),
});
export const secretOf = (label: string, kind: string, text: string) => ({
  label,
  kind,
  bytes: SecretBytes.from(utf8(text)),
});
export const secretsOf = (wallet: FedimintWallet) => [
  { label: 'Fedimint wallet', kind: FEDIMINT_WALLET_KIND, bytes: SecretBytes.from(encodeFedimintWallet(wallet)) },
];
export const fails = (call: Promise<unknown>, code: string) => expect(call).rejects.toMatchObject({ code });

/** These guardians have no mail server, which every call reports. */
export const noticesOf = async (device: ClientContext, ...wallets: FedimintWallet[]) =>
  (await checkWallets(device, wallets)).filter(({ type }) => type !== 'no-warning');

export async function restored(
  device: ClientContext,
  more: Partial<RestoreWalletRequest> = {},
): Promise<Extract<WalletRestore, { status: 'restored' }>> {
  const step = await restoreWallet(device, { app, memorable, ...more });
  if (step.status !== 'restored') throw new Error(`the restore is ${JSON.stringify(step)}`);
  return step;
}

export function walletSteps(current: () => { federation: RunningFederation; time: SharedTime }) {
  const newDevice = () => current().federation.device({ clock: current().time.clock });
  const firstRequest = () => ({
    wallet: ONE,
    invite: current().federation.plainInvite(),
    identity: newIdentity(),
    memorable,
  });

  async function protect(more: Partial<ProtectWalletRequest> = {}, device = newDevice()) {
    const request = { ...firstRequest(), ...more };
    return { device, identity: request.identity!, ...(await protectWallet(device, request)) };
  }

  async function approvedDevice(
    identity: IdentityInput,
    device = newDevice(),
    more: Partial<RestoreWalletRequest> = {},
  ) {
    const { federation } = current();
    const step = await restoreWallet(device, { app, invite: federation.plainInvite(), identity, ...more });
    expect(step).toMatchObject({ status: 'waiting', approvals: 0, approvalsNeeded: 2, releasableAt: null });
    await approveOn(federation.nodes.slice(0, 2), step, identity);
    await untilApproved(federation, step, [1, 2, 3], 2);
    return device;
  }

  return { newDevice, firstRequest, protect, approvedDevice };
}
