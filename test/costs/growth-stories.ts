// The operations whose cost may depend on the number of an owner's items. Each story runs in its order.
import assert from 'node:assert/strict';
import * as client from '@wardkeep/client/internal';
import { APP, HEIR, MEMORABLE, type Collector, walletOf } from './collector.js';

export interface Operation {
  readonly name: string;
  /** Not measured. */
  before?(owner: Collector): Promise<unknown>;
  run(owner: Collector): Promise<unknown>;
}

const PASSPHRASE = 'seven herons cross the grey river at dawn';

const MAX_GROUNDS = 8;

const emptyDevice = ({ line }: Collector) => line.deviceWith(null);

async function claimAndWait(owner: Collector): Promise<void> {
  await owner.openClaim();
  await owner.approve();
  await owner.wait(8);
}

/** As the command line and the portal do. */
async function restoreAll({ claimant, first }: Collector, input: client.RecoverInput) {
  const { opened, stopped } = await client.restoreBackups({
    backup: first,
    open: (backup) => client.recover(claimant, { ...input, backup }),
    status: () => client.claimStatus(claimant),
    statusOf: (backupId) => client.backupStatus(claimant, { backupId }),
  });
  assert.equal(stopped, null);
  return opened;
}

export const OWNER: readonly Operation[] = [
  {
    name: 'enrol one more',
    before: (owner) => owner.addUpTo(owner.count - 1, 'wallet'),
    run: (owner) => owner.add('wallet'),
  },
  { name: 'check-up', run: async (owner) => owner.expectAll((await client.checkUp(owner.device)).backups) },
  { name: 'checkWallets', run: ({ device, wallets }) => client.checkWallets(device, wallets) },
  {
    name: 'check in',
    run: async (owner) => owner.expectAll((await client.checkInForOwner(owner.device, [owner.first])).backupIds),
  },
  {
    name: 'protectWallet, for each unchanged wallet',
    async run({ device, wallets }) {
      for (const wallet of wallets) await client.protectWallet(device, { wallet });
    },
  },
  {
    name: 'protectWallet, for each changed wallet',
    async run({ device, wallets }) {
      for (const at of wallets.keys()) {
        const wallet = (wallets[at] = walletOf(at, [0, 1]));
        assert.equal((await client.protectWallet(device, { wallet, memorable: MEMORABLE })).backupVersion, 2);
      }
    },
  },
  { name: 'list her items', run: async (owner) => owner.expectAll(await client.fetchOwnItems(owner.device)) },
  {
    name: 'change her address',
    async run(owner) {
      const request = { backupId: owner.first, mail: 'ada@example.net' };
      owner.expectAll([owner.first, ...(await client.changeContactForOwner(owner.device, request)).changed]);
    },
  },
  {
    name: 'export and import',
    async run(owner) {
      const text = await client.exportState(owner.device, PASSPHRASE);
      owner.expectAll((await client.importState(emptyDevice(owner), text, { passphrase: PASSPHRASE })).backups);
    },
  },
  {
    name: 'move by QR codes',
    async run(owner) {
      const text = await client.exportMove(owner.device, PASSPHRASE);
      owner.expectAll((await client.importMove(emptyDevice(owner), text, { passphrase: PASSPHRASE })).backups);
    },
  },
  { name: 'view a case', before: (owner) => owner.openClaim(), run: (owner) => owner.atGuardians('GET', '') },
  { name: 'approve', run: (owner) => owner.approve() },
  { name: 'view an approved case', run: (owner) => owner.atGuardians('GET', '') },
  { name: 'check-up during a claim', run: ({ device }) => client.checkUp(device) },
  { name: 'veto from a warning', run: ({ device, claimId }) => client.vetoFromWarning(device, claimId) },
  {
    name: 'preview a change of heirs',
    run: ({ device, first }) => client.previewBeneficiaryChange(device, { backupId: first, remove: [HEIR] }),
  },
  {
    name: 'remove an heir everywhere',
    async run(owner) {
      const removal = { backupIds: owner.backupIds, person: HEIR };
      owner.expectAll((await client.removeBeneficiary(owner.device, removal)).changed);
    },
  },
  {
    name: 'delete each',
    async run({ device, backupIds }) {
      for (const backupId of backupIds) await client.deleteBackup(device, backupId);
    },
  },
  { name: 'check-up after deletions', run: ({ device }) => client.checkUp(device) },
];

export const RESTORE: readonly Operation[] = [
  {
    name: 'claim status',
    async before(owner) {
      await owner.addUpTo(owner.count, 'wallet');
      await claimAndWait(owner);
    },
    run: async (owner) => owner.expectAll((await client.claimStatus(owner.claimant)).backups),
  },
  {
    name: 'restoreWallet',
    async run(owner) {
      const step = await client.restoreWallet(owner.claimant, { app: APP, memorable: MEMORABLE });
      owner.expectAll(step.status === 'restored' ? step.wallets.filter((each) => !('takeOverError' in each)) : []);
      owner.device = owner.claimant;
    },
  },
  {
    name: 'checkWallets after a restore',
    async run({ device, wallets }) {
      await client.checkWallets(device, wallets);
      assert.equal((await client.claimStatus(device)).isFinished, true);
    },
  },
];

export const BY_NAME: readonly Operation[] = [
  {
    name: 'match backups to a claim',
    async before(owner) {
      await owner.addUpTo(owner.count, 'by-name');
      await owner.openClaim();
      await owner.approve();
    },
    run: (owner) =>
      owner.atGuardians('POST', '/backup-match', {
        grounds: [{ kind: 'contact', stated: 'ada@example.org' }],
        lostAt: null,
      }),
  },
  {
    name: 'take over without a renewal',
    // A backup that is matched only on her address is doubted, and never opened unasked.
    async before(owner) {
      await client.withdrawClaim(owner.claimant);
      await owner.openClaim();
      await owner.approve();
      const grounds = owner.backupIds.map((backupId) => ({ kind: 'member', backupId }));
      while (grounds.length > 0)
        await owner.atGuardians('POST', '/backup-match', { grounds: grounds.splice(0, MAX_GROUNDS), lostAt: null });
      await owner.wait(8);
    },
    run: async (owner) => owner.expectAll(await restoreAll(owner, { afterwards: 'install' })),
  },
  { name: 'check-up after a take-over', run: ({ claimant }) => client.checkUp(claimant) },
  {
    name: 'renew and finish a recovery',
    async run({ claimant, backupIds }) {
      const opened = [];
      for (const backup of backupIds) opened.push(await client.recover(claimant, { backup }));
      for (const each of opened) await client.finishRecovery(claimant, each);
      assert.equal((await client.claimStatus(claimant)).isFinished, true);
    },
  },
];

export const WILLS: readonly Operation[] = [
  {
    name: 'take over wills',
    async before(owner) {
      await owner.add('wallet');
      await owner.addUpTo(owner.count + 1, 'will');
      await claimAndWait(owner);
      await restoreAll(owner, { memorable: MEMORABLE });
      for (const days of [20, 20]) await owner.wait(days);
    },
    run: async (owner) =>
      owner.expectAll((await client.takeOverWills(owner.claimant)).filter(({ status }) => status === 'taken-over')),
  },
  { name: 'check-up of wills that were taken over', run: ({ claimant }) => client.checkUp(claimant) },
];

export const HEIRS: readonly Operation[] = [
  {
    name: "approve an heirs' claim",
    async before(owner) {
      await owner.addUpTo(owner.count, 'will');
      await owner.openClaim({ isHeir: true });
    },
    run: (owner) => owner.approve({ isHeir: true }),
  },
  { name: "view an heirs' case", run: (owner) => owner.atGuardians('GET', '') },
  { name: 'match an heir', run: (owner) => owner.matchHeir() },
  { name: "check-up during an heirs' claim", run: ({ device }) => client.checkUp(device) },
  {
    name: 'open an estate',
    async before(owner) {
      for (const days of [20, 20]) await owner.wait(days);
    },
    async run(owner) {
      const { opened } = await client.openItems({
        items: (await client.claimStatus(owner.claimant)).backups,
        known: [],
        open: async ({ manifestId }) => void (await client.recover(owner.claimant, { backup: manifestId })),
      });
      owner.expectAll(opened);
    },
  },
  { name: "fetch the estate's record", run: ({ claimant }) => client.estateRecord(claimant) },
];
