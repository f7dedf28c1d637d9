/** Each feature as a program calls it. Only the public entry points are used. */
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import * as client from '@wardkeep/client';
import { SecretBytes, utf8 } from '@wardkeep/crypto';
import type { FeatureName } from './features.js';
import * as given from './job.js';
import { type Job, MEMORABLE as memorable, need, requireCount } from './job.js';

type Step = (device: client.ClientContext, job: Job) => Promise<unknown>;

const secrets = [{ label: 'Savings', kind: 'bip39', bytes: SecretBytes.from(utf8(given.SEED)) }];

async function changePolicy(device: client.ClientContext, change: client.PolicyChange): Promise<unknown> {
  const { consent } = await client.previewPolicyChange(device, change);
  return client.changePolicyChecked(device, { ...change, consent });
}

export const LIBRARY_STEPS: Partial<Record<FeatureName, Step>> = {
  start: () => Promise.resolve(),
  'first-check-up': (device) => client.checkUp(device),
  'check-up': (device) => client.checkUp(device),
  'check-wallets': (device, { wallets }) => client.checkWallets(device, wallets),
  export: (device) => client.exportState(device, given.PASSPHRASE),
  import: async (device, { files }) =>
    client.importState(device, await readFile(need(files?.[0]), 'utf8'), { passphrase: given.PASSPHRASE }),
  async emergency(_, { files, identity, wallets }) {
    const { recoverFromShares } = await import('@wardkeep/client/emergency');
    const shares = need(files).map((name) => ({ name, file: createReadStream(name), passphrase: null }));
    const { backups } = await recoverFromShares({ shares, identity, memorable }, Date.now());
    requireCount('opened backups', backups.length, wallets.length);
  },
  'protect-wallet': (device, job) =>
    client.protectWallet(device, {
      wallet: given.newWallet(job),
      invite: job.invite,
      identity: job.identity,
      memorable,
    }),
  async conditions(device, { backupId }) {
    const { paths, plan } = await client.fetchPolicy(device, backupId);
    const recovery = { ...paths.recovery, delaySeconds: 14 * 86_400 };
    await changePolicy(device, { backupId, paths: { ...paths, recovery }, plan: need(plan) });
  },
  async contact(device, { backupId }) {
    const { missed } = await client.changeContactForOwner(device, { backupId, contact: given.NEW_PHONE });
    requireCount('missed items', missed.length, 0);
  },
  async heirs(device, { backupId }) {
    const { paths, plan } = await client.fetchPolicy(device, backupId);
    const heirs = [given.HEIR, given.NEW_HEIR].map((identity) => ({ identity }));
    const { named, told } = await client.nameExecutors(device, heirs, { before: plan });
    const inheritance = { ...need(paths.inheritance), executors: named };
    await changePolicy(device, {
      backupId,
      paths: { ...paths, inheritance },
      plan: { ...need(plan), executors: told },
    });
  },
  async renew(device, { backupId, identity }) {
    const request = { backupId, identity, memorable, secrets, inheritance: { phrase: null } };
    await client.renew(device, { ...request, consent: (await client.previewRenewal(device, request)).consent });
  },
  enrol: (device, { identity }) => client.enrol(device, { identity, memorable, secrets }),
  'enrol-by-name': (device, { identity }) =>
    client.enrol(device, { identity, lock: 'name', contact: given.PHONE, secrets }),
  async claim(device, { invite, identity }) {
    await client.join(device, invite);
    await client.openClaim(device, { identity });
  },
  status: (device) => client.claimStatus(device),
  veto: (device, { backupId, claimId }) => client.veto(device, { backupId, claimId: need(claimId) }),
  delete: (device, { backupId }) => client.deleteBackup(device, backupId),
  async recover(device, { backupId, wallets }) {
    const open = (backup: string) => client.recover(device, { backup, memorable });
    const { opened } = await client.restoreBackups({
      backup: backupId,
      open,
      status: () => client.claimStatus(device),
      statusOf: (id) => client.backupStatus(device, { backupId: id }),
    });
    for (const each of opened) await client.finishRecovery(device, each);
    const renewed = opened.filter(({ ownership }) => ownership.status === 'rotated');
    requireCount('renewed backups', renewed.length, wallets.length);
  },
  async 'restore-wallet'(device, { wallets }) {
    const step = await client.restoreWallet(device, { app: given.APP, memorable });
    requireCount('restored wallets', step.status === 'restored' ? step.wallets.length : 0, wallets.length);
  },
  async documents(device, { files }) {
    const read = async (path: string) => ({ mediaType: 'application/pdf', bytes: await readFile(path) }) as const;
    const { documents } = await client.addEvidence(device, { evidence: await Promise.all(need(files).map(read)) });
    requireCount('delivered documents', documents.filter(({ heldBy }) => heldBy.length > 0).length, need(files).length);
  },
  async inherit(device, { wallets }) {
    const { backups } = await client.claimStatus(device);
    for (const { backupId } of backups) await client.recover(device, { backup: backupId });
    requireCount('inherited items', backups.length, wallets.length);
  },
};
