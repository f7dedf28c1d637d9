// The part of a release's fixtures that its wallet calls write.
import { strictEqual } from 'node:assert';
import { join } from 'node:path';
import { encodeBech32m } from '@wardkeep/crypto/internal';
import { approveOn } from '../e2e/support/claims/people.js';
import type { GuardianNode } from '../e2e/harness/guardian-node.js';
import type { Cli } from './programs.js';
import type { FrozenWallets } from './release-set.js';

const INVITES = [1, 2, 3].map((byte) => encodeBech32m('fed1', new Uint8Array(40).fill(byte))).sort();

/** The wallets and their owners. */
export const WALLETS: FrozenWallets = {
  updating: {
    identity: { surname: 'Okafor', givenNames: 'Chidi', dateOfBirth: '1990-03-17' },
    memorable: 'a red canoe under the mango tree at Onitsha',
    wallet: {
      mnemonic: 'legal winner thank year wave sausage worth useful legal winner thank yellow',
      invites: INVITES,
      app: 'Harbour Wallet',
      walletNumber: 0,
    },
  },
  restoring: {
    identity: { surname: 'Lindqvist', givenNames: 'Maja', dateOfBirth: '1979-10-04' },
    memorable: 'two white goats on the ferry to Gotland',
    wallet: {
      mnemonic: 'letter advice cage absurd amount doctor acoustic avoid letter advice cage above',
      invites: INVITES.slice(1),
      app: 'Plånbok',
      walletNumber: 2,
    },
  },
};

interface WalletStage {
  readonly cli: Cli;
  readonly nodes: readonly GuardianNode[];
  readonly devices: string;
}

/** Backs up both wallets, and updates the first with its second invite. */
export async function protectWallets({ cli, devices }: WalletStage, invite: string): Promise<void> {
  const { updating, restoring } = WALLETS;
  const withInvites = (count: number) => ({ ...updating.wallet, invites: INVITES.slice(0, count) });
  for (const [device, request, status] of [
    ['wallet-updating', { ...updating, wallet: withInvites(1) }, 'enrolled'],
    ['wallet-updating', { ...updating, wallet: withInvites(2) }, 'updated'],
    ['wallet-lost', restoring, 'enrolled'],
  ] as const) {
    const result = await cli.callLibrary(join(devices, device), 'protectWallet', { ...request, invite });
    strictEqual(result.status, status, JSON.stringify(result));
  }
}

/** Leaves an update whose commit reached no guardian, and a restore that the app has not confirmed. */
export async function interruptWallets({ cli, nodes, devices }: WalletStage, invite: string): Promise<void> {
  const updating = join(devices, 'wallet-updating');
  const fault = { path: '/v1/enrolments/commit', lost: 'request' } as const;
  const update = await cli.callLibrary(updating, 'protectWallet', WALLETS.updating, fault);
  strictEqual(update.code, 'TOO_FEW_GUARDIANS', JSON.stringify(update));

  const { identity, memorable, wallet } = WALLETS.restoring;
  const state = join(devices, 'wallet-restoring');
  const claim = await cli.callLibrary(state, 'restoreWallet', { app: wallet.app, invite, identity });
  await approveOn(nodes, claim, identity);
  await cli.run('claim', 'status', '--wait', '--state', state);
  const restore = await cli.callLibrary(state, 'restoreWallet', { app: wallet.app, memorable });
  strictEqual(restore.status, 'restored', JSON.stringify(restore));
}
